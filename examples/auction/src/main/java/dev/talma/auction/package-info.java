/// Live auctions that many browsers watch, through crashes and deploys.
@NullMarked
package dev.talma.auction;

import org.jspecify.annotations.NullMarked;
