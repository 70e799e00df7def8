/// Programs that worked in one release and failed in a later one. Each class names the release whose
/// behaviour it keeps. Never edit these tests: if one fails, the change has broken a released program.
package dev.talma.regression;
