package dev.talma.spring;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// The properties of a rehearsal.
///
/// @param enabled Whether the application checks its code against the store, and exits, instead of
///   serving.
/// @param sample Share of the rows to read, from 0.001 to 1. Without a value, all rows.
/// @param ignored Names of the types whose rows are skipped.
/// @param json File that gets the report as JSON.
@ConfigurationProperties("talma.rehearsal")
record RehearsalProperties(
    @DefaultValue("false") boolean enabled,
    @Nullable Double sample,
    @DefaultValue List<String> ignored,
    @Nullable Path json) {}
