package dev.talma.spring;

import dev.talma.streams.Topic;
import dev.talma.streams.TopicType;
import org.springframework.beans.factory.BeanFactory;

/// Gives the topics of one type. For each bean `TopicType<E>`, there is a bean `TopicRefs<E>`. If
/// several types have the same messages, `@Qualifier` with the name of the type's bean selects one.
///
/// *Threading*: any thread.
///
/// @param <E> the type of the messages
public final class TopicRefs<E> {
  private final LazyTypeLookup<TopicType<E>> lookup;

  TopicRefs(String type, BeanFactory beans) {
    this.lookup = new LazyTypeLookup<>(type, beans);
  }

  /// {@return a topic} Nothing starts.
  ///
  /// @param name the name of the topic: any string of 1 to 255 characters
  public Topic<E> get(String name) {
    return lookup.type().on(lookup.system(), name);
  }
}
