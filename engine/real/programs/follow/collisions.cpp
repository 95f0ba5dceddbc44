#include "engine/describe/text.h"
#include "engine/real/programs/follow/spread.h"
#include "engine/real/programs/maelstrom/services.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::real::programs {

using trace::Kind;

namespace {

/// Pairs each write to a key-value service with the read on which it was based.
class CounterReader
{
public:
    explicit CounterReader(const trace::Trace& trace)
        : m_trace(&trace)
    {
        for (const auto& member : trace.about().members) {
            if (std::ranges::contains(MaelstromServices::names, member.name)) {
                m_services.insert(member.id);
            }
        }
    }

    void take(EventId id, const trace::Event& event)
    {
        if (!event.payload) {
            return;
        }
        if (event.kind == Kind::Deliver && isClient(event.peer)) {
            beginRequest(event);
        } else if (event.kind == Kind::Send && isClient(event.peer)) {
            endRequest(event);
        } else if (event.kind == Kind::Send && m_services.contains(event.peer)) {
            ask(id, event);
        } else if (event.kind == Kind::Send && m_services.contains(event.node) && event.cause) {
            serve(id, event);
        } else if (const auto read = m_answers.find(event.cause);
                   event.kind == Kind::Deliver && read != m_answers.end()) {
            hear(id, event, read->second);
        }
    }

    CounterFindings findings;
    /// Less clear collisions: those that are only inferred, or whose second write adds 0.
    std::vector<ExplainedTree> obscure;

private:
    using Key = std::pair<NodeId, std::string>; ///< the service and the key's name
    static constexpr std::size_t maxKept = 1000;

    struct Read
    {
        Key key{};
        std::int64_t value = 0;
        std::int64_t current = 0; ///< the key's latest value when the service handled the read
        std::size_t version = 0; ///< how many writes to the key the returned value reflects
        EventId answer{}; ///< the Send of the service's response
        EventId heard{};
        bool found = true; ///< a key that does not exist counts as 0
    };
    struct Write
    {
        NodeId node{};
        std::int64_t value = 0;
        EventId send{};
        EventId applied{};
        std::optional<Read> basis{};
        std::vector<std::int64_t> deltas{}; ///< the deltas of the node's pending `add` requests
    };
    struct Requester
    {
        std::map<RequestId, std::int64_t> additions{};
        /// For each pending client read, the service reads that the node has received since it
        /// began.
        std::map<RequestId, std::map<Key, Read>> clientReads{};
        std::vector<Read> reads{}; ///< the service reads that no write has been paired with yet
    };

    static bool differBy(std::int64_t to, std::int64_t from,
                         const std::vector<std::int64_t>& deltas)
    {
        std::int64_t delta = 0;
        return !__builtin_sub_overflow(to, from, &delta) && std::ranges::contains(deltas, delta);
    }

    static Key keyOf(NodeId service, const describe::Value& body)
    {
        const auto* key = body.find("key");
        return {service,
                key == nullptr                                 ? ""
                    : key->kind() == describe::ShapeKind::Text ? key->asText()
                                                               : describe::toText(*key)};
    }

    [[nodiscard]] std::string name(NodeId node) const { return m_trace->about().nameOf(node); }

    void beginRequest(const trace::Event& event)
    {
        auto& requester = m_askers[event.node];
        if (const auto delta = wholeNumberIn(event.payload->describe(), "delta")) {
            requester.additions[event.request] = *delta;
        } else if (event.payload->name() == "read" && requester.clientReads.size() < maxKept) {
            requester.clientReads[event.request] = {};
        }
    }

    void endRequest(const trace::Event& event)
    {
        auto& requester = m_askers[event.node];
        requester.additions.erase(event.request);
        const auto reads = requester.clientReads.extract(event.request);
        if (reads.empty()) {
            return;
        }
        findings.staleReads.erase(event.node);
        for (const auto& [key, read] : reads.mapped()) {
            if (read.value != read.current) {
                findings.staleReads.insert_or_assign(event.node, staleRead(event.node, read));
            }
        }
    }

    void ask(EventId id, const trace::Event& event)
    {
        const auto body = event.payload->describe();
        const auto value = wholeNumberIn(body, event.payload->name() == "cas" ? "to" : "value");
        if (!value) {
            return;
        }
        auto& requester = m_askers[event.node];
        Write write{event.node, *value, id};
        for (const auto& each : requester.additions) {
            write.deltas.push_back(each.second);
        }
        const auto key = keyOf(event.peer, body);
        const auto basis =
            std::find_if(requester.reads.rbegin(), requester.reads.rend(), [&](auto& read) {
                return read.key == key && differBy(*value, read.value, write.deltas);
            });
        if (basis != requester.reads.rend()) {
            write.basis = *basis;
            requester.reads.erase(std::next(basis).base());
        }
        m_writes[id] = std::move(write);
    }

    void serve(EventId id, const trace::Event& answer)
    {
        const auto& arrival = (*m_trace)[answer.cause];
        if (arrival.kind != Kind::Deliver || !arrival.payload) {
            return;
        }
        const auto key = keyOf(answer.node, arrival.payload->describe());
        auto& history = m_histories[key];
        if (arrival.payload->name() == "read") {
            const auto value = wholeNumberIn(answer.payload->describe(), "value");
            Read read{key, value.value_or(0), history.empty() ? 0 : history.back().value};
            read.version = value ? history.size() : 0;
            while (read.version > 0 && history[read.version - 1].value != read.value) {
                --read.version;
            }
            read.answer = id;
            read.found = value.has_value();
            m_answers[id] = std::move(read);
            return;
        }
        auto write = m_writes.extract(arrival.cause);
        if (write.empty() || answer.payload->name() == "error") {
            return;
        }
        write.mapped().applied = answer.cause;
        if (arrival.payload->name() == "write" && !history.empty()
            && findings.collisions.size() + obscure.size() < maxKept) {
            checkWrite(key, history, write.mapped());
        }
        history.push_back(std::move(write.mapped()));
    }

    void hear(EventId id, const trace::Event& event, Read read)
    {
        auto& requester = m_askers[event.node];
        read.heard = id;
        for (auto& each : requester.clientReads) {
            each.second[read.key] = read;
        }
        if (requester.reads.size() == maxKept) {
            requester.reads.erase(requester.reads.begin());
        }
        requester.reads.push_back(std::move(read));
    }

    void checkWrite(const Key& key, const std::vector<Write>& history, const Write& write)
    {
        const auto current = history.back().value;
        // The pairing is certain only if the read's response caused the write. A node that keeps
        // its own sum can write an earlier read value plus a delta by coincidence.
        const bool direct = write.basis && (*m_trace)[write.send].cause == write.basis->heard;
        const bool fitsCurrent = differBy(write.value, current, write.deltas);
        if (write.basis && write.basis->value != current && (direct || !fitsCurrent)) {
            const auto first = std::find_if(
                history.begin() + static_cast<std::ptrdiff_t>(write.basis->version), history.end(),
                [&](const Write& each) { return each.value != write.basis->value; });
            const bool plain = direct && write.value != write.basis->value;
            (plain ? findings.collisions : obscure)
                .push_back(collision(key, first != history.end() ? *first : history.back(), write,
                                     !direct));
        } else if (write.value < current && m_trace->about().card.id == "g-counter") {
            auto blind = write;
            blind.basis.reset();
            findings.collisions.push_back(collision(key, history.back(), blind, false));
        }
    }

    static void addStep(ValueTree& tree, std::size_t parent, ValueStep step)
    {
        step.parent = parent;
        step.depth = tree.steps.empty() ? 0 : tree.steps[parent].depth + 1;
        tree.steps.push_back(std::move(step));
    }

    [[nodiscard]] ValueStep readStep(NodeId node, const Read& read) const
    {
        ValueStep step;
        step.label = fmt::format("{} reads {}", name(node), read.value);
        step.text = read.found
            ? fmt::format("{} reads {} from {}.", name(node), read.value, name(read.key.first))
            : fmt::format("{} does not find the key in {}, which counts as 0.", name(node),
                          name(read.key.first));
        step.event = read.heard;
        step.message = read.answer;
        step.node = node;
        return step;
    }

    [[nodiscard]] ValueStep keyStep(const Key& key, std::optional<std::int64_t> value,
                                    EventId event) const
    {
        ValueStep step;
        step.label = value ? fmt::format("{} = {}", key.second, *value) : key.second;
        step.annotation = name(key.first);
        step.text = value
            ? fmt::format("The key {} of {} holds {}.", key.second, name(key.first), *value)
            : fmt::format("Two writes go to the key {} of {}.", key.second, name(key.first));
        step.event = event;
        step.node = key.first;
        return step;
    }

    [[nodiscard]] ExplainedTree collision(const Key& key, const Write& first, const Write& second,
                                          bool guess) const
    {
        ExplainedTree reported;
        auto& story = reported.tree;
        const auto& basis = second.basis;
        const bool same = basis && first.basis && first.basis->value == basis->value;
        addStep(story, 0,
                keyStep(key, basis ? std::optional(basis->value) : std::nullopt,
                        same ? std::min(first.basis->answer, basis->answer) : first.send));
        for (const auto* write : {&first, &second}) {
            const bool replaces = write == &second;
            const bool reads = replaces ? basis.has_value() : same;
            if (reads) {
                addStep(story, 0, readStep(write->node, *write->basis));
            }
            ValueStep step;
            step.label = fmt::format("{} writes {}", name(write->node), write->value);
            step.text = reads ? fmt::format("{} adds {} and writes {}.", name(write->node),
                                            write->value - write->basis->value, write->value)
                              : step.label + ".";
            if (replaces) {
                step.text = fmt::format(
                    "{} It has not seen the {} that {} wrote, so that increment is lost.",
                    step.text, first.value, name(first.node));
            }
            step.event = write->applied;
            step.message = write->send;
            step.node = write->node;
            step.status = replaces ? ValueStep::Status::Bad : ValueStep::Status::Good;
            step.isFailurePoint = replaces;
            step.guess = replaces && guess;
            addStep(story, reads ? story.steps.size() - 1 : 0, std::move(step));
        }
        story.cause = story.steps.size() - 1;
        const auto writes =
            fmt::format("{} wrote {} at #{} and {} wrote {} at #{}", name(first.node), first.value,
                        first.applied.value, name(second.node), second.value, second.applied.value);
        reported.clause =
            fmt::format("{}two writes collided: {}{}", guess ? "a guess: " : "", writes,
                        same ? fmt::format(", both after reading {}", basis->value) : "");
        story.headline = "An increment is lost; " + reported.clause;
        story.evidence = basis ? "A write counts as based on a read if their values differ by an "
                                 "increment that was pending at the node."
                               : "The second write makes the counter smaller.";
        return reported;
    }

    [[nodiscard]] ExplainedTree staleRead(NodeId node, const Read& read) const
    {
        ExplainedTree reported;
        addStep(reported.tree, 0, keyStep(read.key, read.current, read.answer));
        auto step = readStep(node, read);
        step.status = ValueStep::Status::Bad;
        step.isFailurePoint = true;
        addStep(reported.tree, 0, std::move(step));
        reported.tree.cause = 1;
        reported.clause =
            fmt::format("{} gave {} the old value {} when {} was {}", name(read.key.first),
                        name(node), read.value, read.key.second, read.current);
        reported.tree.headline = "The last read is stale; " + reported.clause;
        return reported;
    }

    const trace::Trace* m_trace;
    std::set<NodeId> m_services;
    std::map<NodeId, Requester> m_askers;
    std::map<EventId, Write> m_writes; ///< the writes in flight, by their Send event
    std::map<EventId, Read> m_answers; ///< the read responses, by their Send event
    std::map<Key, std::vector<Write>> m_histories;
};

} // namespace

CounterFindings counterFindingsOf(const trace::Trace& trace, EventId last)
{
    CounterReader reader(trace);
    trace::forEach(trace, EventId(1), last,
                   [&](EventId id, const trace::Event& event) { reader.take(id, event); });
    std::ranges::move(reader.obscure, std::back_inserter(reader.findings.collisions));
    return std::move(reader.findings);
}

} // namespace lightcone::real::programs
