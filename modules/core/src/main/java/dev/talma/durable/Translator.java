package dev.talma.durable;

import dev.talma.Request;
import java.util.List;

/// Converts the states, messages and replies of one actor type to text, and back. Every thread may
/// use a translator.
///
/// All methods throw an [IllegalArgumentException] that names the type and the place if a value
/// cannot be written, and an [UnreadableStateException] if a text cannot be read.
public interface Translator {

  /// {@return a state as text}
  ///
  /// @param state the state
  String writeState(Object state);

  /// {@return a state}
  ///
  /// @param text a result of [#writeState(Object)], maybe from an older version of the classes
  Object readState(String text);

  /// {@return the text of a message to an actor of the type}
  ///
  /// @param message the message
  String writeMessage(Object message);

  /// {@return a message}
  ///
  /// @param text a result of [#writeMessage(Object)]
  Object readMessage(String text);

  /// {@return a reply as text}
  ///
  /// @param request the request to which the reply belongs
  /// @param reply the reply
  String writeReply(Request<?, ?> request, Object reply);

  /// {@return a reply}
  ///
  /// @param request the request to which the reply belongs
  /// @param text a result of [#writeReply(Request, Object)]
  Object readReply(Request<?, ?> request, String text);

  /// {@return the names for the kind of a request: its present name, then its former names} An id
  /// of `askOnce` belongs to one kind of request. By default, the only name is the simple name of
  /// the class; for an enum, it is the name of the constant.
  ///
  /// @param request the request
  default List<String> namesOf(Request<?, ?> request) {
    return List.of(
        request instanceof Enum<?> constant ? constant.name() : request.getClass().getSimpleName());
  }
}
