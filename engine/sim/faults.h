#pragma once

#include "engine/faults/network/faults.h"

/// The simulator injects the faults that all clusters share.
namespace lightcone::sim {

using faults::network::AddRule;
using faults::network::Bandwidth;
using faults::network::bandwidthText;
using faults::network::chanceText;
using faults::network::ChangeLink;
using faults::network::ChangeNetwork;
using faults::network::ClearRules;
using faults::network::ClockCondition;
using faults::network::Crash;
using faults::network::Cut;
using faults::network::DiskCondition;
using faults::network::DiskKind;
using faults::network::DriftingClock;
using faults::network::Heal;
using faults::network::HealAll;
using faults::network::Isolate;
using faults::network::LatencyKind;
using faults::network::LatencyModel;
using faults::network::LinkChange;
using faults::network::LinkModel;
using faults::network::parseBandwidth;
using faults::network::parseChance;
using faults::network::parseLatency;
using faults::network::Partition;
using faults::network::Pause;
using faults::network::Rejoin;
using faults::network::RemoveRule;
using faults::network::ResetLink;
using faults::network::ResetNetwork;
using faults::network::Resume;
using faults::network::Rule;
using faults::network::RuleAction;
using faults::network::SetClock;
using faults::network::SetDisk;
using faults::network::toText;

} // namespace lightcone::sim
