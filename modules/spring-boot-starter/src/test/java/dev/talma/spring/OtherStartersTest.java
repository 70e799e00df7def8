package dev.talma.spring;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.Filter;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.boot.web.servlet.ServletContextInitializerBeans;
import org.springframework.context.annotation.Bean;

/// Talma's beans must not meet the conditions of other starters.
class OtherStartersTest {
  @AutoConfiguration(after = TalmaWebMvcAutoConfiguration.class)
  static class AuditStarter {
    @Bean
    @ConditionalOnMissingBean
    @SuppressWarnings("rawtypes") // only a raw type matches the registrations of all filters
    FilterRegistrationBean audit() {
      return new FilterRegistrationBean<Filter>((in, out, chain) -> chain.doFilter(in, out));
    }
  }

  @Test
  void filterOfAnotherStarterIsRegisteredBesideTalmas() {
    new WebApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(TalmaWebMvcAutoConfiguration.class, AuditStarter.class))
        .run(context ->
            assertThat(new ServletContextInitializerBeans(context.getBeanFactory()))
                .map(Object.class::cast)
                .contains(context.getBean("audit"), context.getBean("talmaFilterExit")));
  }
}
