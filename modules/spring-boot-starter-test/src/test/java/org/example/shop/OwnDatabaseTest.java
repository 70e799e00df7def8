package org.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.verify;

import dev.talma.spring.ActorRefs;
import dev.talma.spring.test.TalmaTest;
import dev.talma.store.Projection;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

/// The database of the test keeps its rows, but each test has a new store.
@TalmaTest(
    properties = {
      "spring.datasource.url=jdbc:h2:mem:own",
      "spring.data.jpa.repositories.enabled=false"
    })
@Tag("long")
class OwnDatabaseTest {
  @Autowired ActorRefs<Order> orders;
  @Autowired Projection report;
  @Autowired TestSystem system;
  @Autowired JdbcClient sql;
  @MockitoBean Sales sales;

  @RepeatedTest(2)
  void projectionBeginsAtFirstEventInEachTest() {
    orders.get("1").ask(new Order.Confirm("tea"));
    report.awaitCurrent(system, Duration.ofSeconds(30));
    verify(sales).save(any());
    assertThat(sql.sql("select database()").query(String.class).single()).isEqualTo("OWN");
  }
}
