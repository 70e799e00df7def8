/// Talma in a Spring Boot application: the actor system starts and closes together with the
/// application. An application declares each [ActorType][dev.talma.ActorType] as a bean, and its
/// other beans reach the actors through [ActorRefs][dev.talma.spring.ActorRefs].
@NullMarked
package dev.talma.spring;

import org.jspecify.annotations.NullMarked;
