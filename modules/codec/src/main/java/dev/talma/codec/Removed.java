package dev.talma.codec;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Declares that a record or a bean has lost fields on purpose. Their values are ignored, and the next write
/// of a state erases them. No constructor gets these values, so copy them to their new place in an
/// earlier deploy. A rehearsal counts the states that still have them.
///
/// {@snippet :
/// @Removed("fax")
/// record Contact(String name, List<String> phones) {}
/// }
///
/// If a record loses one field and gains another, the field may have been renamed. Talma rejects
/// such a change until this annotation or [KnownAs] says what is meant.
///
/// Before a bean or its mix-in, this annotation also names a field that is not stored, and that cannot
/// be `transient`.
///
/// Before a sealed interface or an enum within the messages of a durable type, this annotation names
/// the classes or constants that were removed on purpose, so that [SchemaFile] accepts the change.
/// It may also annotate the protocol of the type. It never excuses a removal within a state.
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Removed {

  /// {@return the names of the removed fields, classes or constants, as the stored data have them}
  String[] value();
}
