package org.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Cancellable;
import dev.talma.durable.Index;
import dev.talma.spring.ActorRefs;
import dev.talma.spring.TopicRefs;
import dev.talma.spring.test.TalmaTest;
import dev.talma.store.Projection;
import dev.talma.streams.TopicType;
import dev.talma.testkit.Probe;
import dev.talma.testkit.TestSystem;
import java.time.Instant;
import java.util.Set;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.sqlite.SQLiteDataSource;

/// A message of a transaction becomes a key and an event, and a projection publishes the event.
@TalmaTest(properties = "talma.test.start=2030-05-01T12:00:00Z")
class DataSliceTest {
  private static final Index<String> TEXT = Index.of("text", String.class, Set::of);

  record Write(String text) {}

  record Written(String text, Instant time) {}

  @Configuration(proxyBeanMethods = false)
  static class Beans {
    @Bean
    ActorType<Write> note() {
      Actor<Write> code =
          Actor.stateful(
              () -> "",
              (_, write, ctx) -> {
                ctx.emit(new Written(write.text, ctx.now()));
                return write.text;
              });
      return ActorType.of("note", Write.class, () -> code)
          .withState(String.class)
          .durable()
          .withIndex(TEXT)
          .withEvents(Written.class);
    }

    @Bean
    TopicType<Written> news() {
      return TopicType.of("news", Written.class);
    }

    @Bean
    Projection publisher(ActorType<Write> note, TopicRefs<Written> news) {
      return Projection.sending(
          "publisher", note, Written.class, (event, _) -> news.get("all").publish(event.value()));
    }
  }

  @Autowired ActorRefs<Write> notes;
  @Autowired TopicRefs<Written> news;
  @Autowired TestSystem system;

  @Test
  void sliceHasNoDatabaseUnlessBeansNeedOne(ApplicationContext context) {
    assertThat(context.getBeanNamesForType(DataSource.class)).isEmpty();
  }

  @Test
  void allPartsWorkWithTheStoreInMemory() {
    Probe<Written> reader = system.probe();
    system.<Written>spawn((mailbox, ctx) -> {
      Cancellable _ = news.get("all").subscribe(ctx, written -> written);
      mailbox.forEach(reader.ref()::send);
    });
    system.settle();
    var source = new SQLiteDataSource();
    source.setUrl("jdbc:sqlite::memory:");

    new TransactionTemplate(new JdbcTransactionManager(source))
        .executeWithoutResult(_ -> notes.sendInTransaction("1", new Write("hello")));

    reader.expect(new Written("hello", Instant.parse("2030-05-01T12:00:00Z")));
    assertThat(notes.find(TEXT, "hello", "", 9)).containsExactly("1");
  }
}
