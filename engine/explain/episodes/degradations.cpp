#include "engine/explain/episodes/degradations.h"

#include "engine/faults/actions/act.h"

#include <array>

namespace lightcone::explain::episodes {

std::span<const Degradation> degradations()
{
    using faults::actions::Verb;
    using trace::Kind;
    static constexpr std::array all{
        Degradation{EpisodeType::Link, Verb::ChangeLink, Kind::Link, false, true,
                    "{actor} changed the link between {node}: {text}",
                    "The link between {node} is back to normal", "the link change"},
        Degradation{EpisodeType::Network, Verb::ChangeNetwork, Kind::Link, false, true,
                    "{actor} changed the network: {text}", "The network is back to normal",
                    "the network change"},
        Degradation{EpisodeType::Rule, Verb::AddRule, Kind::Rule, false, false, nullptr,
                    "A message rule ends", "the message rule"},
        Degradation{EpisodeType::Clock, Verb::SetClock, Kind::Clock, true, true,
                    "{actor} changed the clock of {node}: {text}",
                    "The clock of {node} is back to normal", "the clock skew of {node}"},
        Degradation{EpisodeType::Disk, Verb::SetDisk, Kind::Disk, true, false, nullptr,
                    "The disk of {node} is back to normal", "the disk fault of {node}"},
        Degradation{EpisodeType::Cpu, Verb::SetCpu, Kind::Cpu, true, false,
                    "{actor} slowed the CPU of {node}: {text}",
                    "The CPU of {node} is back to normal", "the slow CPU of {node}"}};
    return all;
}

const Degradation* findDegradation(EpisodeType type)
{
    for (const auto& each : degradations()) {
        if (each.type == type) {
            return &each;
        }
    }
    return nullptr;
}

const Degradation* findDegradation(const trace::Event& event)
{
    if (event.kind == trace::Kind::Link) {
        return findDegradation(event.node ? EpisodeType::Link : EpisodeType::Network);
    }
    for (const auto& each : degradations()) {
        if (each.event == event.kind) {
            return &each;
        }
    }
    return nullptr;
}

} // namespace lightcone::explain::episodes
