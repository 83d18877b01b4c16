package io.massifdb.jdbc.spring;

import java.util.Map;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;

/// Makes `spring.datasource.url` enough: Boot derives its defaults from a fixed list of URL
/// prefixes, which lacks ours. Found through `META-INF/spring.factories`.
public final class MassifInitializer
    implements ApplicationContextInitializer<ConfigurableApplicationContext> {
  /// For Spring.
  public MassifInitializer() {}

  @Override
  public void initialize(ConfigurableApplicationContext context) {
    // This runs after the initializers that add a test's properties, and before auto-configuration.
    context.addBeanFactoryPostProcessor(
        new BeanDefinitionRegistryPostProcessor() {
          @Override
          public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
            ConfigurableEnvironment environment = context.getEnvironment();
            Map<String, Object> defaults =
                BootDefaults.of(
                    environment::getProperty,
                    type -> ClassUtils.isPresent(type, context.getClassLoader()));
            if (!defaults.isEmpty()) {
              environment.getPropertySources().addLast(new MapPropertySource("massifdb", defaults));
            }
          }

          @Override
          public void postProcessBeanFactory(ConfigurableListableBeanFactory factory) {
            // Abstract before Spring 6.1.
          }
        });
  }
}
