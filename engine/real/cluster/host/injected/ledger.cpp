#include "engine/real/cluster/host/injected/ledger.h"

#include "engine/describe/utf8.h"
#include "engine/faults/network/links.h"
#include "engine/sim/lines.h"

#include <algorithm>
#include <type_traits>

namespace lightcone::real::cluster {

/// Fills in the ledger row of a new fault, and removes the settings that the fault overrides from
/// older rows.
struct FaultLedger::FaultRecorder
{
    using Kind = Setting::Kind;
    using Direction = trace::Direction;

    FaultLedger& ledger;
    const faults::network::Network& network;
    const node::Setup& setup;
    ActiveFault row;

    void set(const Setting& setting, bool harms)
    {
        for (auto& older : ledger.m_activeFaults) {
            std::erase(older.settings, setting);
        }
        if (harms) {
            row.settings.push_back(setting);
        }
    }

    /// Records a link setting, unless the link is between two other nodes. This node would not be
    /// told when such a setting ends.
    void setLink(const Setting& setting, bool oneWay, bool harms)
    {
        if (!setting.from || setting.from == ledger.m_self || setting.to == ledger.m_self) {
            set(setting, harms);
            if (!oneWay && setting.from) {
                set({setting.kind, setting.to, setting.from}, harms);
            }
        }
    }

    void endsWith(Fault end, const sim::Action& action)
    {
        describe::NodeNames names;
        names.name = [this](NodeId id) { return setup.member(id)->name; };
        row.end = std::move(end);
        row.reported.ending = sim::toLine(action, names, {});
    }
    void endsWith(const auto& end) { endsWith(end, end); }

    void operator()(const faults::network::Crash&) { }
    void operator()(const faults::network::RemoveRule&) { }
    void operator()(const faults::network::ClearRules&) { }
    void operator()(const faults::network::AddRule&)
    {
        row.reported.rule = network.rules().back().name;
    }
    void operator()(const faults::network::Resume&) { set({Kind::Pause}, false); }

    void operator()(const faults::network::Pause& pause)
    {
        set({Kind::Pause}, true);
        endsWith(faults::network::Resume{pause.node});
    }

    void operator()(const faults::network::SetClock& clock)
    {
        faults::network::SetClock end{clock.node};
        if (clock.offset) {
            set({Kind::Skew}, *clock.offset != Duration::zero());
            end.offset = Duration::zero();
        }
        if (clock.rate) {
            set({Kind::Drift}, *clock.rate != 1);
            end.rate = 1;
        }
        endsWith(end);
    }

    void operator()(const faults::network::SetDisk& disk)
    {
        set({Kind::Disk}, disk.condition.kind != faults::network::DiskKind::Healthy);
        endsWith(faults::network::SetDisk{disk.node});
    }

    void operator()(const AdjustLink& link)
    {
        // Zero latency or loss on one link may differ from the setting of the whole network, but is
        // harmless and so is not listed as a fault.
        if (link.latency) {
            setLink({Kind::Latency, link.from, link.to}, link.oneWay,
                    *link.latency + link.jitter > Duration::zero());
        }
        if (link.loss) {
            setLink({Kind::Loss, link.from, link.to}, link.oneWay, *link.loss > 0);
        }
        const faults::network::ResetLink reset{link.from, link.to,
                                               link.oneWay ? Direction::OneWay : Direction::Both};
        endsWith(ResetLinks{link.from, link.to, link.oneWay},
                 link.from ? sim::Action(reset) : sim::Action(faults::network::ResetNetwork{}));
    }

    void operator()(const ResetLinks& link)
    {
        if (!link.from) {
            std::erase_if(ledger.m_activeFaults, [](const ActiveFault& each) {
                return std::holds_alternative<ResetLinks>(each.end);
            });
        }
        (*this)(AdjustLink{link.from, link.to, link.oneWay, Duration(), {}, 0.0});
    }

    template <class Cutting>
    void operator()(const Cutting& fault)
    {
        const auto members = setup.ids();
        for (const auto& link : faults::network::linksOf(fault, {members})) {
            if (link.from != link.to) {
                setLink({Kind::Cut, link.from, link.to}, link.direction == Direction::OneWay,
                        link.cut);
            }
        }
        if constexpr (std::is_same_v<Cutting, faults::network::Cut>) {
            endsWith(faults::network::Heal{fault.from, fault.to, fault.direction});
        } else if constexpr (std::is_same_v<Cutting, faults::network::Isolate>) {
            endsWith(faults::network::Rejoin{fault.node});
        } else {
            endsWith(faults::network::HealAll{});
        }
    }
};

void FaultLedger::recordFault(const Fault& fault, FaultInForce reported,
                              const faults::network::Network& network, const node::Setup& setup)
{
    constexpr std::size_t longestLine = 2000; // all lines must fit into one status frame
    reported.line = printable(
        reported.line.empty() ? "a fault without a line"
                              : describe::asUtf8(describe::utf8Prefix(reported.line, longestLine)));
    FaultRecorder entering{*this, network, setup, {std::move(reported)}};
    std::visit(entering, fault);
    m_activeFaults.push_back(std::move(entering.row));
    std::erase_if(m_activeFaults, [&](const ActiveFault& row) {
        return row.settings.empty()
            && !std::ranges::contains(network.rules(), row.reported.rule,
                                      &faults::network::Network::ActiveRule::name);
    });
}

std::optional<Fault> FaultLedger::undoFaultFor(const std::string& line) const
{
    const auto found = std::ranges::find_if(m_activeFaults, [&](const ActiveFault& row) {
        return row.reported.rule.empty() && row.reported.line == line;
    });
    return found != m_activeFaults.end() ? std::optional(found->end) : std::nullopt;
}

std::vector<std::pair<faults::network::Heal, std::string>>
FaultLedger::healsOf(const std::string& line, const node::Setup& setup) const
{
    describe::NodeNames names;
    names.name = [&](NodeId id) { return setup.member(id)->name; };
    std::vector<std::pair<faults::network::Heal, std::string>> heals;
    for (const auto& row : m_activeFaults) {
        for (const auto& [kind, from, to] : row.settings) {
            const bool isBoth = std::ranges::contains(row.settings, Setting{kind, to, from});
            // Both ends of the link must log the same line, so that explorers show one action. So a
            // two-way cut is healed once, starting from the lower id.
            if (row.reported.line == line && kind == Setting::Kind::Cut && (!isBoth || from < to)
                && setup.member(from) != nullptr && setup.member(to) != nullptr) {
                const faults::network::Heal heal{
                    from, to, isBoth ? trace::Direction::Both : trace::Direction::OneWay};
                heals.emplace_back(heal, sim::toLine(heal, names, {}));
            }
        }
    }
    return heals;
}

void FaultLedger::addTo(NodeStatus& status, const faults::network::Network& network,
                        const node::Setup& setup) const
{
    for (std::size_t rules = 0; const auto& row : m_activeFaults) {
        auto& reported = status.faults.emplace_back(row.reported);
        if (!reported.rule.empty()) {
            reported.ending =
                sim::toLine(faults::network::RemoveRule{std::to_string(++rules)}, {}, {});
        }
    }
    for (const auto& peer : setup.members) {
        if (network.isCut(m_self, peer.id)) {
            status.cutTo.push_back(peer.name);
        }
        if (network.isCut(m_self, peer.id) || network.isCut(peer.id, m_self)) {
            status.cutFrom.push_back(peer.name);
        }
    }
}

} // namespace lightcone::real::cluster
