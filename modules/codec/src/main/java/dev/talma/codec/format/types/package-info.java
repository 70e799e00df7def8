/// Describes the classes of a program, and writes and reads their values as bytes. The codec reads only
/// registered types, and never loads a class only because received data name it. Begin at
/// `TypeGraphWalker`.
///
/// This package uses no other package of the format, except that `TypeGraphWalker` passes Kotlin's
/// classes to `kotlin`.
@NullMarked
package dev.talma.codec.format.types;

import org.jspecify.annotations.NullMarked;
