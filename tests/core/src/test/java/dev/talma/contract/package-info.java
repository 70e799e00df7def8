/// The tests of `docs/semantics.md`, which use only the public API. Each clause of
/// `docs/semantics.md` names its tests. [dev.talma.contract.SemanticsPageTest] checks that the
/// named tests exist.
///
/// Nearly all tests use virtual time, which passes only when a test moves the clock. With virtual
/// time, a slow machine cannot change the result of a test.
@NullMarked
package dev.talma.contract;

import org.jspecify.annotations.NullMarked;
