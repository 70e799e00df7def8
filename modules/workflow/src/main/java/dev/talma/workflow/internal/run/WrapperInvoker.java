package dev.talma.workflow.internal.run;

import dev.talma.Done;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.internal.model.Misuse;
import dev.talma.workflow.internal.tx.StepRowSweep;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Runs code of one workflow inside the wrapper of its type. What the code throws goes around the
/// wrapper, which could otherwise swallow or change it.
///
/// @param <I> the type of the input
record WrapperInvoker<I>(Optional<Workflow.Wrapper<? super I>> wrapper, I input) {
  static final WrapperInvoker<Done> NONE = new WrapperInvoker<>(Optional.empty(), Done.DONE);

  interface Code<T> {
    T run() throws Throwable;
  }

  <T> T around(RunContext context, Code<T> code) throws Throwable {
    if (wrapper.isEmpty()) {
      return code.run();
    }
    Thread thread = Thread.currentThread();
    List<Code<T>> outcome = new ArrayList<>(1);
    try {
      wrapper
          .get()
          .around(
              input,
              () -> {
                if (Thread.currentThread() == thread && outcome.isEmpty()) {
                  outcome.add(outcomeOf(code));
                }
              });
    } catch (Exception failure) {
      throw context.fault(failure);
    }
    if (outcome.isEmpty()) {
      throw context.fault(
          new Misuse("The wrapper of its type must run the code, on the calling thread"));
    }
    return outcome.getFirst().run();
  }

  /// {@return the wrapper, for code outside of a run} Without one, it does not keep the input.
  StepRowSweep.Surroundings surroundings() {
    return wrapper.isEmpty() ? Runnable::run : code -> wrapper.get().around(input, code);
  }

  private static <T> Code<T> outcomeOf(Code<T> code) {
    try {
      T result = code.run();
      return () -> result;
    } catch (Throwable thrown) {
      return () -> {
        throw thrown;
      };
    }
  }
}
