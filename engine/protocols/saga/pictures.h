#pragma once

#include "engine/node/pictures.h"

namespace lightcone::protocols::saga {

/// Adds the rules of the algorithm and the meanings of its messages.
void describeAlgorithm(node::Pictures&);

/// Adds the boards and the labels of messages.
void describeData(node::Pictures&);

/// Adds the kinds of episodes that are specific to this protocol.
void describeEpisodes(node::Pictures&);

/// Adds the roles, fields and facts on the nodes' cards, and the lines between the nodes.
void describeNodes(node::Pictures&);

} // namespace lightcone::protocols::saga
