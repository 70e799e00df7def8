/// Writes and reads values as JSON for stores, and decides whether changed classes fit the stored data.
/// Begin at `ActorJsonCodec`. This package may use all other packages of the format.
@NullMarked
package dev.talma.codec.format.json;

import org.jspecify.annotations.NullMarked;
