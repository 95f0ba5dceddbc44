#pragma once

#include "engine/node/pictures.h"

namespace lightcone::protocols::load_balancer {

/// Adds the rules of the algorithm, and the explanations of messages.
void describeAlgorithm(node::Pictures&);

/// Adds the boards, and the labels of messages.
void describeData(node::Pictures&);

/// Adds the kinds of episodes that are specific to this protocol.
void describeEpisodes(node::Pictures&);

/// Adds the roles, fields and facts that the nodes' cards show, and the lines between nodes.
void describeNodes(node::Pictures&);

} // namespace lightcone::protocols::load_balancer
