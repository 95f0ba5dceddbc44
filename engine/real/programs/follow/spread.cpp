#include "engine/real/programs/follow/spread.h"

#include "engine/language/plural.h"

#include <algorithm>
#include <fmt/format.h>
#include <tuple>

namespace lightcone::real::programs {

namespace {

std::string_view whyDropped(const trace::Event& drop)
{
    switch (static_cast<trace::DropReason>(drop.detail)) {
    case trace::DropReason::Cut:
        return "the link was cut";
    case trace::DropReason::Down:
        return "the receiver was down";
    case trace::DropReason::Rule:
        return "a message rule dropped it";
    case trace::DropReason::Hand:
        return "the message was dropped manually";
    default:
        return "the network lost the message";
    }
}

/// Builds the tree that shows how one value spread from node to node.
class SpreadTreeBuilder
{
public:
    SpreadTreeBuilder(const trace::Trace& trace, const SetContents& holdings,
                      const ValueCarriers& carriers, std::int64_t value)
        : m_trace(&trace)
        , m_holdings(&holdings)
        , m_carriers(&carriers)
        , m_value(value)
        , m_added(holdings.added.at(value))
        , m_origin(trace[m_added.request].peer)
    {
        std::map<std::uint32_t, bool> sure;
        for (const auto& hit : carriers.hits.at(value)) {
            const auto& field = carriers.fields[hit.field];
            sure[hit.hop] = sure[hit.hop] || field.holdsValues;
            if (field.holdsValues) {
                m_paths.insert(field.path);
            }
        }
        const bool anySure = std::ranges::any_of(carriers.hits.at(value), [&](const auto& hit) {
            return carriers.fields[hit.field].holdsValues;
        });
        for (const auto& [hop, isSure] : sure) {
            const auto& each = carriers.hops[hop];
            if (isSure || !anySure || has(each.to) == true) {
                m_to[each.to].push_back({each, isSure});
            }
        }
    }

    ExplainedTree build()
    {
        addOrigin();
        while (addNextReceiver() || addUnexplainedHolder()) { }
        for (auto& [node, place] : m_treeNodes) {
            classifyReceiver(node, place);
        }
        addRemaining();
        ExplainedTree reported{{m_value}};
        ValueStep root;
        root.label = "client";
        root.text = fmt::format("A client sends {} to {}.", m_value, name(m_origin));
        root.event = m_added.request;
        reported.tree.steps.push_back(std::move(root));
        const TreeNode* cause = nullptr;
        list({}, 0, reported.tree, cause);
        reported.clause = cause != nullptr ? cause->clause : "";
        reported.tree.headline = headline(reported.clause);
        reported.tree.evidence = evidence();
        return reported;
    }

private:
    using Status = ValueStep::Status;
    using Delivery = ValueStep::Delivery;

    /// Why a node lacks the value, ordered from the best explanation of a loss to the worst.
    enum class LossCause : std::uint8_t { Forgot, Ignored, Dropped, Late, NeverSent, None };

    struct Carrier
    {
        ValueCarriers::Hop hop;
        bool sure = false;
    };
    struct TreeNode
    {
        NodeId from{};
        EventId got{}; ///< the event at which the node received the value; empty if none is known
        bool received = false;
        ValueStep step{};
        LossCause blame = LossCause::None;
        std::string clause{};
    };

    [[nodiscard]] std::string name(NodeId node) const { return m_trace->about().nameOf(node); }
    [[nodiscard]] std::optional<bool> has(NodeId node) const
    {
        return m_holdings->lastReadContains(node, m_value);
    }
    [[nodiscard]] bool received(NodeId node) const
    {
        const auto place = m_treeNodes.find(node);
        return place != m_treeNodes.end() && place->second.received;
    }
    [[nodiscard]] std::string since(EventId event) const
    {
        const Duration time = (*m_trace)[event].at - (*m_trace)[m_added.request].at;
        Duration unit(1); // becomes the unit that keeps three significant digits
        while (time / unit >= 1000) {
            unit *= 10;
        }
        return toText(time - time % unit);
    }

    TreeNode& put(NodeId node, NodeId from, EventId event, std::string text)
    {
        auto& place = m_treeNodes[node];
        place.from = from;
        place.step.node = node;
        place.step.label = name(node);
        place.step.event = event;
        place.step.text = std::move(text);
        return place;
    }

    static void blame(TreeNode& place, LossCause blame, Status is, std::string clause)
    {
        place.blame = blame;
        place.step.status = is;
        place.step.isFailurePoint = true;
        place.clause = std::move(clause);
    }

    void addOrigin()
    {
        const bool arrived = static_cast<bool>(m_added.arrival);
        auto& place =
            put(m_origin, {}, arrived ? m_added.arrival : m_added.request,
                arrived ? fmt::format("{} receives the value from the client.", name(m_origin))
                        : fmt::format("The request has not reached {}.", name(m_origin)));
        place.got = m_added.arrival;
        place.received = arrived;
        place.step.delivery = arrived ? Delivery::Delivered : Delivery::Never;
        place.step.message = arrived ? (*m_trace)[m_added.arrival].cause : EventId{};
    }

    /// Adds the node that a message with the value reaches next, and returns false if there is
    /// none. A match in a field that may not hold values is only a guess. Guesses come after
    /// certain matches, and do not count for a node whose last read lacks the value.
    bool addNextReceiver()
    {
        const Carrier* next = nullptr;
        for (const auto& [node, carriers] : m_to) {
            if (m_treeNodes.contains(node)) {
                continue;
            }
            for (const auto& each : carriers) {
                const bool counts = each.hop.arrived && received(each.hop.from)
                    && (each.sure || has(node).value_or(true));
                if (counts
                    && (next == nullptr
                        || std::pair(!each.sure, each.hop.end)
                            < std::pair(!next->sure, next->hop.end))) {
                    next = &each;
                }
            }
        }
        if (next == nullptr) {
            return false;
        }
        const auto& hop = next->hop;
        auto& place =
            put(hop.to, hop.from, hop.end,
                fmt::format("{} receives the value from {}, in a {} message.", name(hop.to),
                            name(hop.from), (*m_trace)[hop.end].payload->name()));
        place.got = hop.end;
        place.received = true;
        place.step.message = hop.send;
        place.step.guess = !next->sure;
        place.step.annotation = "+" + since(hop.end);
        return true;
    }

    /// Returns the node that has sent the most messages to `node`, among those that pass the test.
    /// Returns an empty id if none of them has sent any.
    template <class Test>
    [[nodiscard]] NodeId usualSender(NodeId node, const Test& test) const
    {
        NodeId best;
        std::uint64_t maximum = 0;
        for (auto each = m_carriers->messageCounts.lower_bound({node, {}});
             each != m_carriers->messageCounts.end() && each->first.first == node; ++each) {
            if (each->second > maximum && test(each->first.second)) {
                best = each->first.second;
                maximum = each->second;
            }
        }
        return best;
    }

    /// Adds a node that has the value although no message to it contains the value. For example,
    /// the program may send ranges or bitmaps. Returns false if there is no such node.
    bool addUnexplainedHolder()
    {
        NodeId chosen;
        NodeId from;
        for (const auto node : m_holdings->programs) {
            if (!from && !m_treeNodes.contains(node) && has(node) == true) {
                chosen = node;
                from = usualSender(node, [this](NodeId each) { return received(each); });
            }
        }
        if (!chosen) {
            return false;
        }
        from = from ? from : m_origin;
        auto& place = put(chosen, from, m_holdings->reads.at(chosen).response,
                          fmt::format("{} has the value from {}, but no message contains it.",
                                      name(chosen), name(from)));
        place.received = true;
        place.step.guess = true;
        return true;
    }

    /// Sets the status of a node that received the value. If its last read lacks the value, also
    /// records why.
    void classifyReceiver(NodeId node, TreeNode& place) const
    {
        place.step.status = has(node) == true ? Status::Good : Status::Plain;
        if (!place.got || has(node) != false) {
            return;
        }
        const auto& read = m_holdings->reads.at(node);
        auto newest = place.got;
        if (const auto carriers = m_to.find(node); carriers != m_to.end()) {
            for (const auto& [hop, sure] : carriers->second) {
                const bool counts = hop.arrived && sure && hop.end < read.response;
                newest = counts ? std::max(newest, hop.end) : newest;
            }
        }
        EventId crash;
        if (const auto all = m_carriers->crashes.find(node); all != m_carriers->crashes.end()) {
            const auto after = std::ranges::upper_bound(all->second, newest);
            crash = after != all->second.end() && *after < read.response ? *after : EventId{};
        }
        const auto who = name(node);
        if (place.got > read.request) {
            place.step.text = fmt::format("{} receives the value only after its last read.", who);
            blame(place, LossCause::Late, Status::Late, fmt::format("it reached {} too late", who));
        } else if (crash) {
            place.step.text = fmt::format("{} receives the value, and loses it in a crash.", who);
            place.step.event = crash;
            blame(place, LossCause::Forgot, Status::Bad, fmt::format("{} lost it in a crash", who));
        } else {
            place.step.text =
                fmt::format("{} receives the value, but omits it from its last read.", who);
            blame(place, LossCause::Ignored, Status::Bad,
                  fmt::format("it reached {}, which did not keep it", who));
        }
    }

    /// Adds a node to which the value was sent, but at which it never arrived.
    void addUnreached(NodeId node, const std::vector<Carrier>& carriers)
    {
        const Carrier* newest = nullptr;
        std::size_t dropped = 0;
        for (const auto& each : carriers) {
            if (!each.hop.arrived && received(each.hop.from)) {
                newest = &each;
                dropped += each.hop.end ? 1 : 0;
            }
        }
        if (newest == nullptr) {
            return;
        }
        const auto& hop = newest->hop;
        const auto from = name(hop.from);
        const auto to = name(node);
        auto& place = put(node, hop.from, hop.end ? hop.end : hop.send, {});
        place.step.message = hop.send;
        place.step.guess = !newest->sure;
        if (!hop.end) {
            place.step.text = fmt::format("The value is still in flight from {} to {}.", from, to);
            place.step.delivery = Delivery::Never;
            blame(place, LossCause::Late, Status::Late,
                  fmt::format("it was still on its way to {}", to));
            return;
        }
        const auto why = whyDropped((*m_trace)[hop.end]);
        place.step.text = dropped == 1
            ? fmt::format("{} sent the value to {}, but {}. No node resent it.", from, to, why)
            : fmt::format("{} sent the value to {}, but {}. All {} attempts were lost.", from, to,
                          why, dropped);
        place.step.delivery = Delivery::Lost;
        blame(place, LossCause::Dropped, Status::Bad,
              fmt::format("it stopped between {} and {}", from, to));
    }

    /// Returns a topology neighbour that is already in the tree, preferably one that has received
    /// the value.
    [[nodiscard]] NodeId placedNeighbour(NodeId node) const
    {
        NodeId best;
        if (const auto all = m_holdings->neighbours.find(node);
            all != m_holdings->neighbours.end()) {
            for (const auto each : all->second) {
                best = m_treeNodes.contains(each) && !received(best) ? each : best;
            }
        }
        return best;
    }

    /// Adds a node to which the value was never sent. Its parent `from` is the node that sends it
    /// the most messages, or else a neighbour.
    void addNeverSent(NodeId node, NodeId from)
    {
        const bool hears = m_carriers->messageCounts.contains({node, from});
        const auto read = m_holdings->reads.find(node);
        const auto event = has(node) == false ? read->second.response : m_added.request;
        const auto who = name(node);
        auto& place = put(node, from ? from : m_origin, event, {});
        place.step.delivery = Delivery::Never;
        place.step.status = has(node) == false ? Status::Bad : Status::Plain;
        if (from && !received(from)) {
            place.step.text = hears
                ? fmt::format("{} is missing the value too, as is {}, which sends to it.", who,
                              name(from))
                : fmt::format("{} is missing the value too, like its neighbour {}.", who,
                              name(from));
            return;
        }
        place.step.text = hears
            ? fmt::format(
                  "No message to {} contains the value, although {} has it and sends to this node.",
                  who, name(from))
            : fmt::format("No message to {} contains the value. No node that has the value sends "
                          "to this node.",
                          who);
        blame(place, LossCause::NeverSent, place.step.status,
              fmt::format("no message to {} shows it", who));
    }

    void addRemaining()
    {
        for (const auto& [node, carriers] : m_to) {
            if (!m_treeNodes.contains(node)) {
                addUnreached(node, carriers);
            }
        }
        for (;;) {
            std::vector<std::pair<NodeId, NodeId>> layer;
            NodeId alone;
            for (const auto node : m_holdings->programs) {
                if (m_treeNodes.contains(node)) {
                    continue;
                }
                alone = alone ? alone : node;
                const auto holder = usualSender(node, [&](NodeId each) { return received(each); });
                const auto from = holder
                    ? holder
                    : usualSender(node, [&](NodeId each) { return m_treeNodes.contains(each); });
                if (from) {
                    layer.emplace_back(node, from);
                }
            }
            if (!alone) {
                return;
            }
            for (const auto node : layer.empty() ? m_holdings->programs : std::vector<NodeId>()) {
                if (const auto from =
                        m_treeNodes.contains(node) ? NodeId() : placedNeighbour(node)) {
                    layer.emplace_back(node, from);
                }
            }
            for (const auto& [node, from] : layer) {
                addNeverSent(node, from);
            }
            if (layer.empty()) {
                addNeverSent(alone, {});
            }
        }
    }

    /// Appends the subtree below `from` to `tree`, and updates `cause` to the step that best
    /// explains the loss.
    void list(NodeId from, std::size_t parent, ValueTree& tree, const TreeNode*& cause) const
    {
        for (const auto& [node, place] : m_treeNodes) {
            if (place.from != from) {
                continue;
            }
            const auto rank = [](const TreeNode& each) {
                return std::tuple(each.step.guess, each.blame, each.step.event);
            };
            // A service that never got the value can also be the cause, although it has no last
            // read.
            const bool matters = place.blame != LossCause::None
                && (has(node) == false
                    || (!std::ranges::contains(m_holdings->programs, node) && isLost()));
            if (matters && (cause == nullptr || rank(place) < rank(*cause))) {
                cause = &place;
                tree.cause = tree.steps.size();
            }
            tree.steps.push_back(place.step);
            tree.steps.back().parent = parent;
            tree.steps.back().depth = tree.steps[parent].depth + 1;
            list(node, tree.steps.size() - 1, tree, cause);
        }
    }

    [[nodiscard]] bool isLost() const
    {
        return std::ranges::any_of(m_holdings->programs,
                                   [this](NodeId node) { return has(node) == false; });
    }

    [[nodiscard]] std::string headline(const std::string& clause) const
    {
        const auto& programs = m_holdings->programs;
        if (!clause.empty()) {
            const auto missing =
                std::ranges::count_if(programs, [this](NodeId node) { return has(node) == false; });
            return fmt::format("{} is missing on {} of {}", m_value, missing,
                               language::counted(programs.size(), "node"));
        }
        EventId newest = m_added.request;
        std::size_t reached = 0;
        bool timed = true;
        for (const auto node : programs) {
            reached += received(node) ? 1 : 0;
            newest = std::max(newest, m_treeNodes.at(node).got);
            timed = timed && m_treeNodes.at(node).got && !m_treeNodes.at(node).step.guess;
        }
        return reached < programs.size() ? fmt::format("{} has reached {} of {}", m_value, reached,
                                                       language::counted(programs.size(), "node"))
            : timed ? fmt::format("{} has reached all nodes within {}", m_value, since(newest))
                    : fmt::format("{} has reached all nodes", m_value);
    }

    [[nodiscard]] std::string evidence() const
    {
        if (m_paths.empty()) {
            return m_to.empty() ? ""
                                : "The number appears only in fields that also hold other numbers.";
        }
        std::string paths;
        for (const auto& path : m_paths) {
            paths += (paths.empty() ? "" : ", ") + path;
        }
        return fmt::format("A message counts as carrying the value if it has the number in {}.",
                           paths);
    }

    const trace::Trace* m_trace;
    const SetContents* m_holdings;
    const ValueCarriers* m_carriers;
    std::int64_t m_value;
    SetContents::Addition m_added;
    NodeId m_origin;
    /// The messages that carry the value to each node, in the order of sending.
    std::map<NodeId, std::vector<Carrier>> m_to;
    std::set<std::string> m_paths;
    std::map<NodeId, TreeNode> m_treeNodes;
};

} // namespace

ExplainedTree spreadOf(const trace::Trace& trace, const SetContents& holdings,
                       const ValueCarriers& carriers, std::int64_t value)
{
    auto reported = SpreadTreeBuilder(trace, holdings, carriers, value).build();
    auto& story = reported.tree;
    if (story.cause) {
        reported.clause = (story.steps[*story.cause].guess ? "a guess: " : "") + reported.clause;
        story.headline += "; " + reported.clause;
    }
    return reported;
}

} // namespace lightcone::real::programs
