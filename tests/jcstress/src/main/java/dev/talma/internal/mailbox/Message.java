package dev.talma.internal.mailbox;

/// An entry with a text, by which the outcomes of a test name it.
final class Message extends MailboxNode<Message> {
  final String text;

  Message(String text) {
    this.text = text;
  }
}
