package dev.talma.cluster;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/// The address of a node: a host and a port.
///
/// @param host a host name or an IP address, without brackets
/// @param port from 0 to 65,535; 0 for a free port that the system chooses
public record Address(String host, int port) {
  private static final Pattern SEPARATORS =
      Pattern.compile("[,\\s]+", Pattern.UNICODE_CHARACTER_CLASS);

  /// Characters that come from a list, a URL or a quotation, and are never part of a host.
  private static final Pattern NO_HOST =
      Pattern.compile("[,;/\"'\\s]", Pattern.UNICODE_CHARACTER_CLASS);

  /// Removes spaces around the host. Rejects a blank host and an impossible port.
  public Address {
    if (Objects.requireNonNull(host, "host").isBlank()) {
      throw new IllegalArgumentException("The host of an address is blank");
    }
    host = host.strip();
    if (port < 0 || port > 65_535) {
      throw new IllegalArgumentException("A port is from 0 to 65535, but this is " + port);
    }
  }

  /// {@return the address that a string contains}
  ///
  /// @param text `host:port`; an IPv6 address is in brackets, as in `[::1]:8001`. Spaces around
  ///   the address are ignored
  /// @throws IllegalArgumentException if the string is not an address
  public static Address parse(String text) {
    int colon = text.lastIndexOf(':');
    String host = colon < 0 ? "" : text.substring(0, colon).strip();
    boolean bracketed = host.startsWith("[") && host.endsWith("]");
    if (host.isEmpty() || (host.contains(":") && !bracketed) || NO_HOST.matcher(host).find()) {
      throw notAnAddress(text);
    }
    int port;
    try {
      port = Integer.parseInt(text.substring(colon + 1).strip());
    } catch (NumberFormatException e) {
      throw notAnAddress(text);
    }
    try {
      return new Address(bracketed ? host.substring(1, host.length() - 1) : host, port);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(e.getMessage() + ", in \"" + text + "\"", e);
    }
  }

  /// {@return the addresses that a string contains, in their order, and each only once}
  ///
  /// @param text addresses as for [#parse(String)], separated by commas or white space; empty
  ///   entries are ignored
  /// @throws IllegalArgumentException if an entry is no address
  public static List<Address> parseAll(String text) {
    return SEPARATORS
        .splitAsStream(text)
        .filter(each -> !each.isEmpty())
        .map(Address::parse)
        .distinct()
        .toList();
  }

  private static IllegalArgumentException notAnAddress(String text) {
    return new IllegalArgumentException(
        "An address is host:port, such as node-1.example.com:8001 or [::1]:8001, but this is \""
            + text
            + "\"");
  }

  /// {@return `host:port`, with brackets around an IPv6 address}
  @Override
  public String toString() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }
}
