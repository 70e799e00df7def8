package dev.talma.support;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/// Divides a `@ParameterizedClass` between two tiers: the quick tier runs its first set-up, and the
/// gate runs the others. For example, a class with the set-ups `SQLITE` and `POSTGRES` runs on SQLite
/// in the quick tier, and on PostgreSQL in the gate. All other runs have every set-up.
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Tag("setups")
@ExtendWith(SetupCondition.class)
public @interface FirstSetupIsQuick {}
