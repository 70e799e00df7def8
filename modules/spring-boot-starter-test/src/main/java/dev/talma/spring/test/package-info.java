/// Tests the actors of a Spring Boot application on virtual time: see
/// [TalmaTest][dev.talma.spring.test.TalmaTest].
@NullMarked
package dev.talma.spring.test;

import org.jspecify.annotations.NullMarked;
