#pragma once

#include "engine/node/card.h"

#include <vector>

namespace lightcone::node {

/// Completes a protocol's card from its types: adds the default values, and the cards that request
/// types provide. `requests` has one card for each alternative of Request, in order; a card has a
/// text only if its type provides one. Throws std::invalid_argument if a parameter or request has
/// no card, or if a card matches no parameter or request. The exception's message names the item.
void completeCard(Card&, const describe::Value& defaults, const std::vector<RequestCard>& requests);

} // namespace lightcone::node
