package dev.talma.codec;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Declares the fields that a constructor of a record takes. Talma calls such a constructor for
/// older data, which lack the other fields.
///
/// {@snippet :
/// record Tag(String text, String language) {
///   @FromFields("text")
///   Tag(String text) {
///     this(text.strip(), "en");
///   }
/// }
/// }
///
/// Only such a constructor may change a stored value, as this one does with `strip`. If any other
/// constructor changes one, the older data are unreadable.
///
/// A constructor that passes its parameters unchanged to the first fields needs no annotation. An
/// empty list, `@FromFields({})`, on a constructor with parameters tells Talma never to call it.
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.CONSTRUCTOR)
public @interface FromFields {

  /// {@return for each parameter the name of its component, in the order of the components}
  String[] value();
}
