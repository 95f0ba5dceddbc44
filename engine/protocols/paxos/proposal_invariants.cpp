#include "engine/protocols/paxos/ledger.h"

#include <algorithm>
#include <map>
#include <utility>

// Invariants of ballots, promises and proposals. Each examines only the changes on the node that
// has just made a step.
namespace lightcone::protocols::paxos {
namespace {

class UniqueBallots
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        Verdict verdict;
        if (!step.there()) {
            return verdict;
        }
        const auto look = [&](Ballot ballot) {
            const auto [found, fresh] = m_owners.emplace(ballot, step.node());
            if (!fresh && found->second != step.node() && !verdict) {
                verdict = fmt::format("{} uses ballot {}, which is {}'s", nameOf(step.node()),
                                      ballot, nameOf(found->second));
            }
        };
        auto& newest = m_newest[step.place()];
        const auto lookOnce = [&](NodeId, const auto& message) {
            if (message.ballot != newest && message.ballot != preVoteBallot) {
                newest = message.ballot;
                look(message.ballot);
            }
        };
        step.forEachSent<Prepare>(lookOnce);
        step.forEachSent<Accept>(lookOnce);
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_newest, m_owners); }

private:
    PerPlace<Ballot> m_newest;
    std::map<Ballot, NodeId> m_owners;
};

/// Checks that an acceptor keeps its promises. A promise is binding from the moment at which the
/// proposer counts it, because it has certainly been sent by then.
class PromisesAreKept
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        if (!step.there()) {
            return std::nullopt;
        }
        const auto& machine = step.machine();
        auto& given = m_promises[step.place()];
        if (machine.ballot() < given.ballot && step.restarted() && step.isReplaced(step.node())) {
            m_lost[step.place()] = std::exchange(given, {}).ballot;
        }
        if (machine.ballot() < given.ballot) {
            const auto promised = std::exchange(given, {});
            return fmt::format("{} has promised ballot {} to {} and knows only of {}",
                               nameOf(step.node()), promised.ballot, nameOf(promised.to),
                               machine.ballot());
        }
        Verdict verdict;
        step.forEachWritten<Vote>([&](const Vote& vote) {
            const auto ballot = vote.entries.empty() ? machine.ballot() : vote.entries[0].ballot;
            if (ballot < given.ballot && !verdict) {
                verdict = fmt::format("{} accepts a proposal of ballot {}, and has promised {}",
                                      nameOf(step.node()), ballot, given.ballot);
            }
        });
        recordPromises(step, machine);
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_promises, m_lost); }

private:
    struct CountedPromise
    {
        Ballot ballot = 0;
        NodeId to{};
    };

    void recordPromises(const Step& step, const Paxos& machine)
    {
        if (machine.role() != Role::Preparing && machine.role() != Role::Leader
            && machine.role() != Role::Proposing) {
            return;
        }
        const auto& promised =
            machine.role() == Role::Preparing ? machine.votes() : machine.promisedBy();
        for (std::size_t place = 0; place < step.nodes().size(); ++place) {
            const auto node = step.nodes()[place].id;
            if (node != step.node() && promised.contains(node)
                && std::max(m_promises[place].ballot, m_lost[place]) < machine.ballot()) {
                m_promises[place] = {machine.ballot(), step.node()};
            }
        }
    }

    PerPlace<CountedPromise> m_promises;
    PerPlace<Ballot> m_lost; ///< the highest promise that was lost with a replaced disk
};

class Validity
{
public:
    static constexpr bool needsWholeRun = true;

    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        Verdict verdict;
        if (!step.there()) {
            return verdict;
        }
        for (const auto& want : step.machine().pendingRequests()) {
            remember(want);
        }
        // A node that is a quorum by itself replies in the step in which the request arrives, so
        // the request never appears in pendingRequests(). Take such requests from the replies.
        NodeSet answered;
        const auto note = [&](RequestId request, const auto&) { answered.insert(request.client); };
        step.forEachReply<kv::Result>(note);
        step.forEachReply<Decision>(note);
        step.forEachWritten<Vote>([&](const Vote& vote) {
            for (std::size_t i = 0; i < vote.entries.size() && !verdict; ++i) {
                const auto& entry = vote.entries[i];
                if (answered.contains(entry.request.client)) {
                    remember({entry.request, entry.command, 0});
                }
                if (!isProposed(entry)) {
                    verdict = fmt::format("{} accepts {} in slot {}, which nobody has asked for",
                                          nameOf(step.node()), textOf(entry), vote.first + i);
                }
            }
        });
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_asked, m_forgets); }

private:
    using Requests = std::deque<std::pair<std::uint32_t, Command>>;

    void remember(const Want& want)
    {
        auto& asked = m_asked[want.request.client];
        const auto found = std::find_if(asked.rbegin(), asked.rend(), [&](const auto& each) {
            return each.first == want.request.sequence;
        });
        if (found == asked.rend()) {
            asked.emplace_back(want.request.sequence, want.command);
            if (asked.size() > maxKept) {
                asked.pop_front();
                m_forgets = true;
            }
        }
    }

    [[nodiscard]] bool isProposed(const Entry& entry) const
    {
        if (std::holds_alternative<NoOp>(entry.command)) {
            return true;
        }
        const auto client = m_asked.find(entry.request.client);
        if (client == m_asked.end()) {
            return false;
        }
        const auto& asked = client->second;
        const auto found = std::find_if(asked.rbegin(), asked.rend(), [&](const auto& each) {
            return each.first == entry.request.sequence;
        });
        // A client sends its requests in sequence order. A request that is older than all
        // remembered requests cannot be checked, and passes.
        return found == asked.rend() ? m_forgets && entry.request.sequence < asked.front().first
                                     : found->second == entry.command;
    }

    static constexpr std::size_t maxKept = 64;

    std::map<NodeId, Requests> m_asked;
    bool m_forgets = false;
};

/// Checks P2c: a proposal has the value of the highest-numbered proposal that any acceptor in a set
/// S has accepted, if there is one. S consists of the acceptors whose promises the proposer
/// counted.
class ValuesFollowPromises
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        Verdict verdict;
        if (!step.there()) {
            return verdict;
        }
        if (step.restarted() && step.isReplaced(step.node())) {
            forgetPromises(step);
        }
        auto& proposer = m_proposers[step.place()];
        const auto& machine = step.machine();
        if (step.restarted()) {
            // Reset the proposer's record. If its ballot was not on disk yet, the restarted node
            // can use the same ballot again, with other promises.
            proposer = {0, {}, 1, {}, 0, true};
        } else if (!std::exchange(proposer.looked, true)) {
            proposer.unseen = machine.ballot();
        }
        if (machine.role() == Role::Preparing && proposer.ballot != machine.ballot()) {
            // Copy the node's log now, before its own proposals in this ballot overwrite the
            // entries that it had accepted.
            proposer = {machine.ballot(), machine.log(), machine.logStart(), {}, 0, true};
        }
        step.forEachSent<Accept>([&](NodeId, const Accept& message) {
            if (message.ballot != machine.ballot() || message.ballot == proposer.unseen
                || verdict) {
                return;
            }
            for (std::size_t i = 0; i < message.entries.size() && !verdict; ++i) {
                const auto slot = message.first + i;
                if (proposer.issued.insert(slot).second) {
                    verdict = checkProposal(step, proposer, slot, message.entries[i]);
                }
            }
            trim(proposer, machine.chosenIndex());
        });
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_proposers); }

private:
    struct ProposerRecord
    {
        Ballot ballot = 0;
        Slots log{};
        Slot logStart = 1;
        boost::container::flat_set<Slot> issued{};
        /// A ballot that is not checked, because the proposals accepted before it are unknown.
        Ballot unseen = 0;
        bool looked = false;
    };

    /// Stops checking each ballot that counts a promise of the restarted acceptor. The acceptor's
    /// disk was replaced, and no longer shows what the acceptor had accepted when it gave the
    /// promise.
    void forgetPromises(const Step& step)
    {
        for (std::size_t place = 0; place < step.nodes().size(); ++place) {
            const auto* other = step.machineOf(step.nodes()[place].id);
            if (other != nullptr
                && (other->votes().contains(step.node())
                    || other->promisedBy().contains(step.node()))) {
                m_proposers[place].unseen = other->ballot();
            }
        }
    }

    static void trim(ProposerRecord& proposer, Slot chosen)
    {
        constexpr std::size_t enough = 256;
        if (proposer.issued.size() > enough) {
            proposer.issued.erase(proposer.issued.begin(), proposer.issued.lower_bound(chosen + 1));
        }
    }

    static Verdict checkProposal(const Step& step, ProposerRecord& proposer, Slot slot,
                                 const Entry& issued)
    {
        const Entry* highest = nullptr;
        NodeId holder{};
        for (const auto node : step.machine().promisedBy()) {
            const auto* machine = step.machineOf(node);
            if (machine == nullptr) {
                continue;
            }
            const bool own = node == step.node();
            const auto* entry =
                own ? LogRef{proposer.log, proposer.logStart}.at(slot) : machine->entryAt(slot);
            const bool unclear = !own
                && (machine->isChosen(slot)
                    || (entry != nullptr && entry->ballot >= issued.ballot));
            if (unclear) {
                return std::nullopt; // The acceptor's slot has changed since the promise.
            }
            if (entry != nullptr && !entry->isGap()
                && (highest == nullptr || entry->ballot > highest->ballot)) {
                highest = entry;
                holder = node;
            }
        }
        if (highest == nullptr || sameValue(*highest, issued)) {
            return std::nullopt;
        }
        return fmt::format("{} proposes {} in slot {} with ballot {}, although {}, which promised "
                           "it, had accepted {} with ballot {}",
                           nameOf(step.node()), textOf(issued), slot, issued.ballot, nameOf(holder),
                           textOf(*highest), highest->ballot);
    }

    PerPlace<ProposerRecord> m_proposers;
};

} // namespace

void addProposalInvariants(std::vector<std::unique_ptr<node::Invariant>>& list)
{
    addInvariant<UniqueBallots>(list, "ballots are unique",
                                "No two proposers ever use the same ballot.",
                                "The Part-Time Parliament, B1; Paxos Made Simple, §2.5");
    addInvariant<PromisesAreKept>(
        list, "promises are kept",
        "An acceptor never forgets a promise, and never accepts a proposal with a lower ballot.",
        "Paxos Made Simple, §2.2, P1a");
    addInvariant<Validity>(list, "validity", "Only a value that was proposed can be chosen.",
                           "Paxos Made Simple, §2.1");
    addInvariant<ValuesFollowPromises>(list, "values follow promises",
                                       "A proposal has the value of the highest-numbered proposal "
                                       "that its quorum had accepted, if any.",
                                       "Paxos Made Simple, §2.2, P2c");
}

} // namespace lightcone::protocols::paxos
