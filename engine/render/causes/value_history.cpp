#include "engine/render/causes/value_history.h"

#include "engine/describe/codec.h"
#include "engine/describe/naming.h"
#include "engine/describe/scalars.h"
#include "engine/describe/to_value.h"
#include "engine/render/drawing/meaning.h"
#include "engine/trace/field_finder.h"
#include "engine/trace/guessed_causes.h"
#include "engine/trace/logged.h"
#include "engine/trace/parsed_number.h"

#include <algorithm>
#include <utility>

namespace lightcone::render {
namespace {

using describe::Facet;

std::string nameOfFieldWith(const describe::ShapePtr& state, Facet facet)
{
    const auto index = state ? state->fieldWith(facet) : std::nullopt;
    return index ? state->fields[*index].name : std::string();
}

describe::Object memberOf(describe::Object record, std::string_view name)
{
    const auto parts = record.layout->parts;
    for (std::size_t i = 0; i < parts.size(); ++i) {
        if (describe::isMemberName(parts[i].name, name)) {
            return {parts[i].layout, describe::detail::Places(*record.layout, record.address)[i]};
        }
    }
    return {};
}

/// Describes one element of a list, and skips the others.
class ElementDescriber final : public describe::PartReader
{
public:
    explicit ElementDescriber(std::uint64_t position)
        : m_position(position)
    {
    }

    void read(const describe::Layout& layout, const void* part) override
    {
        if (m_next++ == m_position) {
            m_element = describe::toValue(layout, part);
        }
    }

    [[nodiscard]] const describe::Value& element() const { return m_element; }

private:
    std::uint64_t m_position;
    std::uint64_t m_next = 0;
    describe::Value m_element;
};

/// Samples a value in each state of its node, and describes as little of the state as it can.
class ValueChangeRecorder final : public trace::StateRecorder, public trace::FieldFilter
{
public:
    explicit ValueChangeRecorder(const ValueReference& reference)
        : m_reference(reference)
        , m_rest(reference.path)
        , m_field(trace::takeUpTo(m_rest, "."))
    {
    }

    [[nodiscard]] std::vector<ValueChange> takeChanges() { return std::move(m_changes); }

    [[nodiscard]] bool needsDetails() const override { return isClient(m_reference.node); }

    [[nodiscard]] bool wants(const describe::FieldShape& field) const override
    {
        return m_reference.logIndex == 0 ? m_field.empty() || field.name == m_field
                                         : field.facet == Facet::Log
                || field.facet == Facet::LogStart || field.facet == Facet::Committed;
    }

    void recordNode(EventId event, const trace::NodeState& node, const describe::ShapePtr& shape,
                    BytesView bytes) override
    {
        if (node.id != m_reference.node) {
            return;
        }
        if (!shape) {
            add(event, {});
        } else if (hasChanged(Bytes(bytes))) {
            const auto state = describe::decodeValue(shape, bytes);
            add(event, state ? sampleOf(*state) : ValueSample());
        }
    }

    void recordMachine(EventId event, const trace::NodeState& node, const describe::ShapePtr& shape,
                       describe::Object state) override
    {
        if (node.id != m_reference.node) {
            return;
        }
        if (m_reference.logIndex != 0) {
            add(event, sampleOfEntry(shape, state));
            return;
        }
        const auto part = m_field.empty() ? state : memberOf(state, m_field);
        if (part.layout == nullptr) {
            add(event, {});
            return;
        }
        Bytes bytes;
        ByteWriter writer(bytes);
        describe::encode(*part.layout, part.address, writer);
        if (hasChanged(std::move(bytes))) {
            const auto value = describe::toValue(*part.layout, part.address);
            add(event, m_field.empty() ? sampleOf(value) : sampleOfField(&value));
        }
    }

    void recordFlight(EventId, EventId, Instant, bool) override { }
    void recordLinks(EventId, const std::vector<trace::LinkState>&) override { }
    void recordRules(EventId, const std::vector<std::string>&) override { }

private:
    bool hasChanged(Bytes bytes)
    {
        const bool changed = m_bytes != bytes;
        m_bytes = std::move(bytes);
        return changed;
    }

    [[nodiscard]] ValueSample sampleOfField(const describe::Value* field) const
    {
        const auto* value = field == nullptr || m_rest.empty() ? field : field->findPath(m_rest);
        return {value != nullptr ? *value : describe::Value()};
    }

    template <class EntryAt>
    [[nodiscard]] ValueSample sampleOfEntry(const describe::Value* start,
                                            const describe::Value* committed, EntryAt entryAt) const
    {
        const auto index = m_reference.logIndex;
        const auto first = numberIn(start).value_or(1);
        if (index < first) {
            return {.isCommitted = true, .isInSnapshot = true};
        }
        auto entry = entryAt(index - first);
        if (isHole(entry)) {
            return {};
        }
        return {.value = std::move(entry), .isCommitted = index <= numberIn(committed).value_or(0)};
    }

    [[nodiscard]] ValueSample sampleOfEntry(const describe::ShapePtr& shape,
                                            describe::Object state) const
    {
        const auto fieldWith = [&](Facet facet) {
            return describe::fieldToValue(*state.layout, state.address,
                                          nameOfFieldWith(shape, facet));
        };
        const auto start = fieldWith(Facet::LogStart);
        const auto committed = fieldWith(Facet::Committed);
        const auto log = memberOf(state, nameOfFieldWith(shape, Facet::Log));
        return sampleOfEntry(&start, &committed, [&log](std::uint64_t position) {
            ElementDescriber describer(position);
            if (log.layout != nullptr && log.layout->readAll != nullptr) {
                log.layout->readAll(log.address, describer);
            }
            return describer.element();
        });
    }

    [[nodiscard]] ValueSample sampleOf(const describe::Value& state) const
    {
        if (m_reference.logIndex != 0) {
            const auto& entries = elementsOf(state.findFacet(Facet::Log));
            return sampleOfEntry(
                state.findFacet(Facet::LogStart), state.findFacet(Facet::Committed),
                [&entries](std::uint64_t position) {
                    return position < entries.size() ? entries[position] : describe::Value();
                });
        }
        return m_reference.read ? ValueSample{.digest = m_reference.read(state)}
                                : sampleOfField(state.find(m_field));
    }

    void add(EventId event, ValueSample sample)
    {
        // Moving a committed entry into a snapshot does not change that entry.
        if (m_previous && *m_previous != sample
            && !(sample.isInSnapshot && m_previous->isCommitted)) {
            m_changes.push_back({event, *m_previous, sample});
        }
        m_previous = std::move(sample);
    }

    const ValueReference& m_reference;
    std::string_view m_rest; ///< the path within m_field
    std::string_view m_field;
    std::optional<Bytes> m_bytes;
    std::optional<ValueSample> m_previous;
    std::vector<ValueChange> m_changes;
};

} // namespace

ValueReference referenceTo(const trace::NodeState& node, const std::string& path)
{
    std::string_view rest = path;
    const auto field = trace::takeUpTo(rest, ".");
    if (node.state.exists() && field == nameOfFieldWith(node.state.shape(), Facet::Log)) {
        if (const auto position = trace::parsedNumber<std::uint64_t>(trace::takeUpTo(rest, "."))) {
            const auto start = numberIn(node.state.findFacet(Facet::LogStart)).value_or(1);
            return {.node = node.id, .logIndex = start + *position};
        }
    }
    return {node.id, path};
}

ValueHistorySearch::ValueHistorySearch(trace::TracePtr trace,
                                       std::shared_ptr<const trace::StateSource> states,
                                       ValueReference reference, EventId last)
    : m_trace(std::move(trace))
    , m_states(std::move(states))
    , m_reference(std::move(reference))
    // The state at an Act event does not include the act's effects yet, so start one event earlier.
    , m_remaining(last && (*m_trace)[last].kind == trace::Kind::Act ? last.value - 1 : last.value)
{
}

std::vector<ValueChange> ValueHistorySearch::searchEarlier()
{
    constexpr std::uint64_t maxRangeSize = 16'384;
    if (m_remaining == 0) {
        return {};
    }
    auto before = m_remaining - std::min(m_remaining, m_rangeSize);
    // Never split the range between an Act event and the step that it triggers.
    while (before > 0 && (*m_trace)[EventId(before)].kind == trace::Kind::Act) {
        --before;
    }
    ValueChangeRecorder recorder(m_reference);
    m_states->replayChanges(EventId(before + 1), EventId(m_remaining), recorder);
    m_remaining = before;
    m_rangeSize = std::min(2 * m_rangeSize, maxRangeSize);
    auto changes = recorder.takeChanges();
    std::ranges::reverse(changes);
    return changes;
}

TriggerChain triggerChainOf(const trace::Trace& trace, EventId id)
{
    using trace::Kind;
    TriggerChain chain;
    for (; id && !chain.isComplete; id = trace[id].cause) {
        const auto& event = trace[id];
        chain.hasGuesses =
            chain.hasGuesses || trace::isCauseGuessed(trace, id) || trace::isInferred(trace, id);
        const bool isMessage = event.kind == Kind::Send || event.kind == Kind::Duplicate;
        (isMessage && !chain.events.empty() ? chain.messages : chain.events).push_back(id);
        const bool isClientTimeout = event.kind == Kind::Note && isClient(event.node);
        chain.isComplete = event.kind == Kind::Timer || event.kind == Kind::Request
            || event.kind == Kind::Act || isClientTimeout
            || ((event.kind == Kind::Start || event.kind == Kind::Restart) && !event.cause);
    }
    return chain;
}

} // namespace lightcone::render
