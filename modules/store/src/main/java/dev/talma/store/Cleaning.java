package dev.talma.store;

import java.time.Instant;

/// Deletes old replies and expired states.
final class Cleaning {
  /// The greatest number of rows that one call of [#run] deletes from each table.
  private static final int CLEANED = 10_000;

  private static final String CLEAN_REPLIES =
      """
      with old as materialized
        (select type, name, request from talma_reply
        where message is null and at < ? order by at limit ? $skip)
      delete from talma_reply where (type, name, request) in (select type, name, request from old)\
      """;
  private static final String CLEAN_HANDLED =
      """
      with old as materialized
        (select r.type, r.name, r.request from talma_reply as r
        where r.message is not null and r.at < ?
          and not exists (select 1 from talma_message as m
            where m.type = r.sender_type and m.name = r.sender_name and m.number = r.message)
          and not exists (select 1 from talma_failure as f
            where f.type = r.sender_type and f.name = r.sender_name and f.number = r.message)
        order by r.at limit ? $skip)
      delete from talma_reply where (type, name, request) in (select type, name, request from old)\
      """;
  private static final String CLEAN_STATES =
      """
      with old as materialized
        (select type, name from talma_state where expires <= ? order by expires limit ? $skip)
      update talma_state set body = null, expires = null
      where (type, name) in (select type, name from old)\
      """;

  private Cleaning() {}

  /// See [Store#clean].
  static boolean run(
      Sessions sessions, Instant repliesBefore, Instant messagesBefore, Instant now) {
    int replies =
        sessions.write(
            "delete old replies", session -> session.write(CLEAN_REPLIES, repliesBefore, CLEANED));
    int handled =
        sessions.write(
            "delete the ids of old messages",
            session -> session.write(CLEAN_HANDLED, messagesBefore, CLEANED));
    int states =
        sessions.write(
            "delete expired states", session -> session.write(CLEAN_STATES, now, CLEANED));
    return replies == CLEANED || handled == CLEANED || states == CLEANED;
  }
}
