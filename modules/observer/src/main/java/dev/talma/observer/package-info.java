/// A live web page that shows the actors of a running system or cluster.
///
/// ## For programs
///
/// [Observer] starts the page with its [ObserverSettings]. [ObserverPage] is the same page for a web
/// server of the program.
///
/// ## Plumbing
///
/// Only Java's service loader uses [ObserverProtocol].
@NullMarked
package dev.talma.observer;

import org.jspecify.annotations.NullMarked;
