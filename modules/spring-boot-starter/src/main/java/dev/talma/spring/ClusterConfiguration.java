package dev.talma.spring;

import dev.talma.cluster.Address;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.Tls;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.ssl.PemSslBundleProperties;
import org.springframework.boot.autoconfigure.ssl.SslProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesBinding;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.io.ApplicationResourceLoader;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.convert.converter.Converter;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/// Makes the actor system of the application a cluster node.
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(name = ClusterConfiguration.CLUSTER)
@Conditional(ClusterConfiguration.Enabled.class)
@ConditionalOnMissingBean(ActorSystemFactory.class)
@EnableConfigurationProperties(ClusterProperties.class)
class ClusterConfiguration {
  static final String CLUSTER = "dev.talma.cluster.Cluster";

  /// The name of the bean that creates the cluster node.
  static final String FACTORY = "talmaNodeFactory";

  /// Whether the cluster is switched on. Spring's own condition would read `yes` as false.
  static final class Enabled implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return new PropertyChecks(context.getEnvironment()).isOn("talma.cluster.enabled");
    }
  }

  /// Reads the addresses in the properties. If one of them is wrong, Spring Boot names the
  /// property.
  @Bean
  @ConfigurationPropertiesBinding
  static Converter<String, Address> talmaAddressConverter() {
    return Address::parse;
  }

  /// Reads a list of addresses, which may have spaces and empty entries.
  @Bean
  @ConfigurationPropertiesBinding
  static Converter<String, List<Address>> talmaAddressesConverter() {
    return Address::parseAll;
  }

  @Bean(destroyMethod = "")
  Cluster talmaSystem(SystemLifecycle lifecycle) {
    return lifecycle.proxy(Cluster.class);
  }

  @Bean
  ClusterReadiness talmaClusterReadiness(Cluster cluster, ClusterProperties properties) {
    return new ClusterReadiness(cluster, properties.readyTimeout());
  }

  @Bean(FACTORY)
  ActorSystemFactory talmaNodeFactory(
      ClusterProperties properties,
      TalmaProperties talma,
      Environment environment,
      BeanFactory beans,
      ObjectProvider<SslProperties> ssl,
      ObjectProvider<ClusterSettingsCustomizer> customizers) {
    UnresolvedPlaceholders.rejectInGroup(
        environment, "talma.cluster", properties, "data-source", "ssl");
    UnresolvedPlaceholders.rejectInGroup(environment, "talma.cluster.ssl", properties.ssl());
    return (_, system) ->
        Cluster.join(defaults -> {
          ClusterSettings settings =
              properties.applyTo(defaults, new PropertyChecks(environment)).withSystem(_ -> system);
          if (properties.engine() == ClusterProperties.Engine.POSTGRES) {
            settings = settings.withPostgres(postgres(properties, talma, beans));
          }
          if (properties.ssl().bundle() != null) {
            settings = settings.withTls(tls(properties.ssl(), ssl.getObject()));
          }
          for (ClusterSettingsCustomizer each : customizers.orderedStream().toList()) {
            settings = each.customize(settings);
          }
          return settings;
        });
  }

  private static DataSource postgres(
      ClusterProperties properties, TalmaProperties talma, BeanFactory beans) {
    String own = properties.dataSource();
    String name = own == null || own.isBlank() ? talma.store().dataSource() : own;
    DataSource source =
        DataSources.find(name, "talma.cluster.data-source", "the cluster uses", beans)
            .orElseThrow(() -> noPostgres("The application has no DataSource"));
    try (Connection connection = source.getConnection()) {
      String product = connection.getMetaData().getDatabaseProductName();
      if (!product.equals("PostgreSQL")) {
        throw noPostgres("The DataSource leads to " + product);
      }
    } catch (SQLException _) {
      // The node tries the database again and again, and logs why it fails.
    }
    return source;
  }

  private static InvalidConfigurationPropertyValueException noPostgres(String reason) {
    return new InvalidConfigurationPropertyValueException(
        "talma.cluster.engine",
        "postgres",
        reason
            + ". Set spring.datasource.url to a PostgreSQL, or name its bean with talma.cluster.data-source");
  }

  /// {@return the certificates of an SSL bundle} Talma reads the files itself, because it reads
  /// them again when they have changed.
  private static Tls tls(ClusterProperties.SslProperties wanted, SslProperties ssl) {
    PemSslBundleProperties bundle = ssl.getBundle().getPem().get(wanted.bundle());
    if (bundle == null) {
      throw new IllegalStateException(
          "There is no SSL bundle spring.ssl.bundle.pem.%s, which talma.cluster.ssl.bundle names"
              .formatted(wanted.bundle()));
    }
    String prefix = "spring.ssl.bundle.pem." + wanted.bundle();
    Path certificate =
        file(prefix + ".keystore.certificate", bundle.getKeystore().getCertificate());
    String key = bundle.getKeystore().getPrivateKey();
    Tls tls =
        Tls.pem(
            certificate,
            key == null ? certificate : file(prefix + ".keystore.private-key", key),
            file(prefix + ".truststore.certificate", bundle.getTruststore().getCertificate()));
    return wanted.verifyHostNames() ? tls.verifyingHostNames() : tls;
  }

  private static Path file(String property, @Nullable String location) {
    if (location == null) {
      throw new IllegalStateException("The cluster node needs the property " + property);
    }
    try {
      return ApplicationResourceLoader.get().getResource(location.strip()).getFile().toPath();
    } catch (IOException e) {
      throw new IllegalStateException(
          "The property " + property + " must name a file, because the cluster node needs one", e);
    }
  }
}
