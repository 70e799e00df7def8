package dev.talma.codec;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Keeps the old name of a renamed class, record component or enum constant. Messages between nodes
/// and stored data contain the names of classes, components and constants. With the old name, older
/// nodes understand the renamed class, and older data can still be read.
///
/// {@snippet :
/// sealed interface Bank {
///   @KnownAs("Deposit")
///   record PayIn(@KnownAs("amount") long cents) implements Bank {}
/// }
/// }
///
/// The name of a nested class begins with the name of its outer class. So if an interface is
/// renamed, one annotation on the interface is enough for all records in it.
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.RECORD_COMPONENT, ElementType.FIELD})
public @interface KnownAs {

  /// {@return the old name} If only the simple name of a class has changed, the annotation contains
  /// the old simple name. If the class has moved to another package or into another class, the
  /// annotation contains the old result of [Class#getName()], such as `"shop.Bank$Deposit"`.
  String value();
}
