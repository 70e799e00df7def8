/// Counts the lines and words of files, as `wc -lw` does, with a program of a few actors:
///
/// - the *reader* reads the files and cuts them into chunks, and delivers a chunk whenever the
///   coordinator asks for one;
/// - the *workers*, behind a router, count chunks;
/// - the *coordinator* passes chunks to workers, and adds each result to the totals exactly once;
/// - the *screen* shows error messages and the progress bar on the terminal.
///
/// Begin with [dev.talma.examples.practical.wordcount.Coordinator].
@NullMarked
package dev.talma.examples.practical.wordcount;

import org.jspecify.annotations.NullMarked;
