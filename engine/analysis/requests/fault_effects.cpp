#include "engine/analysis/requests/fault_effects.h"

#include <array>

namespace lightcone::analysis::requests {
namespace {

std::optional<NodeFault> diskFaultOf(const trace::Event& event,
                                     const faults::actions::NodeReference& node)
{
    using faults::actions::DiskState;
    using faults::actions::SetDisk;
    using faults::network::DiskKind;
    const auto disk = settingOf<faults::network::DiskCondition>(event);
    if (!disk || disk->kind == DiskKind::Healthy) {
        return std::nullopt;
    }
    if (disk->kind == DiskKind::Slow) {
        const double factor = disk->latency == Duration::zero() ? disk->factor : 1;
        return NodeFault{SetDisk{node, DiskState::Slow, factor, disk->latency},
                         FaultCondition::Kind::SlowDisk};
    }
    return NodeFault{
        disk->kind == DiskKind::Full
            ? SetDisk{node, DiskState::Full}
            : SetDisk{.node = node, .state = DiskState::Forgets, .writes = disk->writes},
        FaultCondition::Kind::BadDisk};
}

std::optional<NodeFault> cpuFaultOf(const trace::Event& event,
                                    const faults::actions::NodeReference& node)
{
    const auto cpu = settingOf<faults::network::CpuCondition>(event);
    if (!cpu || *cpu == faults::network::CpuCondition{}) {
        return std::nullopt;
    }
    return NodeFault{faults::actions::SetCpu{node, *cpu}, FaultCondition::Kind::SlowCpu};
}

} // namespace

std::span<const NodeComponent> nodeComponents()
{
    static constexpr std::array all{
        NodeComponent{trace::Kind::Disk, FaultCondition::Kind::SlowDisk, diskFaultOf},
        NodeComponent{trace::Kind::Cpu, FaultCondition::Kind::SlowCpu, cpuFaultOf}};
    return all;
}

faults::actions::NodeReference referenceTo(NodeId node, const trace::RunInfo& about)
{
    return {{about.nameOf(node)}};
}

std::optional<faults::network::LinkModel> linkModelOf(const trace::Event& event)
{
    const auto body = event.payload ? event.payload->describe() : describe::Value();
    if (!body.exists() || body.find("bandwidth") == nullptr) {
        return settingOf<faults::network::LinkModel>(event);
    }
    const auto narrow = settingOf<faults::network::NarrowLinkModel>(event);
    const auto bandwidth = faults::network::parseBandwidth(narrow ? narrow->bandwidth : "");
    return narrow && bandwidth
        ? std::optional(faults::network::LinkModel{narrow->latency, narrow->loss, narrow->duplicate,
                                                   narrow->reorder, narrow->reorderBy, *bandwidth})
        : std::nullopt;
}

faults::actions::Act actOfLinkEvent(const trace::Event& event,
                                    const faults::network::LinkModel& base,
                                    const trace::RunInfo& about)
{
    faults::actions::ConfigureLink act;
    if (event.node) {
        act.from = referenceTo(event.node, about);
        act.to = referenceTo(event.peer, about);
        act.oneWay = event.detail == static_cast<int>(trace::Direction::OneWay);
    }
    const auto model = linkModelOf(event).value_or(base);
    const auto addIf = [&act](bool differs, const char* key, std::string value) {
        if (differs) {
            act.settings.push_back({key, std::move(value)});
        }
    };
    using faults::network::chanceText;
    // Always emit at least one setting, because a line without settings would mean a reset.
    addIf(model.latency != base.latency || model == base, "latency", toText(model.latency));
    addIf(model.loss != base.loss, "loss", chanceText(model.loss));
    addIf(model.duplicate != base.duplicate, "duplicate", chanceText(model.duplicate));
    addIf(model.reorder != base.reorder, "reorder", chanceText(model.reorder));
    addIf(model.reorderBy != base.reorderBy, "reorderBy", toScenarioText(model.reorderBy));
    addIf(model.bandwidth != base.bandwidth, "bandwidth",
          faults::network::bandwidthText(model.bandwidth));
    return act;
}

faults::actions::Act actOfRule(const faults::network::Rule& rule, const trace::RunInfo& about)
{
    faults::actions::AddRule act{rule.action, rule.delay,
                                 rule.message.empty() ? "any" : rule.message};
    if (rule.from) {
        act.from = referenceTo(*rule.from, about);
    }
    if (rule.to) {
        act.to = referenceTo(*rule.to, about);
    }
    if (rule.limit != 0) {
        act.times = rule.limit;
    }
    if (rule.chance != 1) {
        act.chance = rule.chance;
    }
    return act;
}

faults::actions::Act actOfClock(const faults::network::ClockCondition& clock,
                                faults::actions::NodeReference node)
{
    faults::actions::SetClock act{std::move(node)};
    if (clock.offset != Duration::zero()) {
        act.skew = clock.offset;
    }
    if (clock.rate != 1) {
        act.drift = clock.rate;
    }
    return act;
}

} // namespace lightcone::analysis::requests
