#pragma once

#include "engine/faults/network/faults.h"

/// The simulator injects the faults that all clusters share.
namespace lightcone::sim {

using faults::AddRule;
using faults::Bandwidth;
using faults::bandwidthText;
using faults::chanceText;
using faults::ChangeLink;
using faults::ChangeNetwork;
using faults::ClearRules;
using faults::Clock;
using faults::ClockCondition;
using faults::Crash;
using faults::Cut;
using faults::DiskCondition;
using faults::DiskKind;
using faults::Heal;
using faults::HealAll;
using faults::Isolate;
using faults::LatencyKind;
using faults::LatencyModel;
using faults::LinkChange;
using faults::LinkModel;
using faults::parseBandwidth;
using faults::parseChance;
using faults::parseLatency;
using faults::Partition;
using faults::Pause;
using faults::Rejoin;
using faults::RemoveRule;
using faults::ResetLink;
using faults::ResetNetwork;
using faults::Resume;
using faults::Rule;
using faults::RuleAction;
using faults::SetClock;
using faults::SetDisk;
using faults::toText;

} // namespace lightcone::sim
