/// The tests of upgrades are in `src/test`. Without a main source, Maven's compiler warns
/// that the folder of the main classes is missing.
package dev.talma.tests.upgrade;
