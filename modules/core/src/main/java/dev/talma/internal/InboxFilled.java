package dev.talma.internal;

import dev.talma.plumbing.SystemMessage;

/// Tells a durable actor that the store's inbox has messages for it.
public record InboxFilled() implements SystemMessage {}
