/// Serializes messages and states: to bytes for other nodes, and to JSON for stores. Records, enums
/// and sealed interfaces need nothing from this package.
///
/// ## For programs
///
/// - [KnownAs], [Removed] and [FromFields] keep stored data readable when a class changes.
/// - [SchemaFile] lets a test find a breaking change of a class before the deploy.
/// - [Converters] adds classes that Talma cannot serialize by itself.
/// - [RemoteCause] stands for an exception from another node.
///
/// ## Plumbing
///
/// [JsonTranslator] is for authors of stores.
@NullMarked
package dev.talma.codec;

import org.jspecify.annotations.NullMarked;
