package dev.talma.actors.contract;

import dev.talma.support.FirstSetupIsQuick;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// Runs each test of the class twice: with event-driven actors, and with loop actors.
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ParameterizedClass(name = "{0}")
@EnumSource(Style.class)
@FirstSetupIsQuick
public @interface BothStyles {}
