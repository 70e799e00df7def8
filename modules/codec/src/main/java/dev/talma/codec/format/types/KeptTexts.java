package dev.talma.codec.format.types;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Keeps the text from which a snapshot has read a bean, until the store writes that bean in another
/// thread. The store may skip a snapshot, so a text also disappears with its bean.
///
/// *Threading*: any thread.
final class KeptTexts {
  private final Map<Key, String> texts = new ConcurrentHashMap<>();
  private final ReferenceQueue<Object> unused = new ReferenceQueue<>();

  /// Compares by identity, because the `equals` of a bean may compare only an id.
  private static final class Key extends WeakReference<Object> {
    private final int hash;

    Key(Object bean, @Nullable ReferenceQueue<Object> queue) {
      super(bean, queue);
      hash = System.identityHashCode(bean);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      Object bean = get();
      return other == this || (bean != null && other instanceof Key key && key.refersTo(bean));
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }

  /// @param copy a bean that nothing will change
  void put(Object copy, String text) {
    sweep();
    texts.put(new Key(copy, unused), text);
  }

  /// {@return the text of a bean, once; null if there is none}
  @Nullable String take(Object bean) {
    sweep();
    return texts.isEmpty() ? null : texts.remove(new Key(bean, null));
  }

  private void sweep() {
    for (Reference<?> gone = unused.poll(); gone instanceof Key key; gone = unused.poll()) {
      texts.remove(key);
    }
  }
}
