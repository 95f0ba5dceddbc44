#include "engine/render/algorithm/rule_template.h"

#include "engine/analysis/requests/card_texts.h"
#include "engine/analysis/requests/mark_index.h"
#include "engine/describe/text.h"
#include "engine/render/drawing/meaning.h"
#include "engine/trace/card_rows.h"

#include <algorithm>
#include <deque>
#include <optional>

namespace lightcone::render {
namespace {

/// A file brings its own card, so the length of a template is limited.
constexpr std::size_t maxTemplateLength = 4000;

/// Returns the position of the first of the characters that is outside all brackets, or the size.
std::size_t findOutsideBrackets(std::string_view text, std::string_view characters)
{
    int depth = 0;
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (depth == 0 && characters.contains(text[i])) {
            return i;
        }
        depth += text[i] == '[' ? 1 : text[i] == ']' ? -1 : 0;
    }
    return text.size();
}

/// Removes the name at the start of a path, and returns it.
std::string_view takePathName(std::string_view& path)
{
    const auto name = path.substr(0, path.find_first_of(".[]{}=!"));
    path.remove_prefix(name.size());
    return name;
}

bool isLogChangeRoot(std::string_view root)
{
    return root == "discarded" || root == "appended" || root == "committed";
}

/// What a path leads to: one value, or a list of values that need not share a container.
struct PathResult
{
    std::vector<const describe::Value*> values{};
    bool isList = false;
    std::uint64_t from = 0; ///< the first and the last index of changed log entries
    std::uint64_t to = 0;

    [[nodiscard]] const describe::Value* single() const
    {
        return !isList && !values.empty() ? values.front() : nullptr;
    }

    static PathResult of(const describe::Value* value)
    {
        return value != nullptr && value->exists() ? PathResult{{value}} : PathResult{};
    }

    /// Returns the elements if the value is a list or a set, and otherwise the result itself.
    [[nodiscard]] PathResult unpacked() const
    {
        const auto* value = single();
        if (value == nullptr || !value->held().exists()
            || (value->held().kind() != describe::ShapeKind::List
                && value->held().kind() != describe::ShapeKind::Set)) {
            return *this;
        }
        PathResult list{.isList = true};
        for (const auto& element : elementsOf(value)) {
            list.values.push_back(&element);
        }
        return list;
    }
};

class PlaceholderResolver
{
public:
    PlaceholderResolver(const trace::Trace& trace, EventId id,
                        std::span<const node::RuleValue> marks, StepStates states)
        : m_trace(trace)
        , m_about(trace.about())
        , m_id(id)
        , m_marks(marks)
        , m_states(states)
    {
    }

    /// Adds the alternative's known values to `bound`. Returns false if a value is unknown, or if a
    /// guard does not hold.
    bool bind(std::string_view alternative, BoundTemplate& bound)
    {
        bool fits = true;
        while (!alternative.empty()) {
            trace::takeUpTo(alternative, "{");
            const auto name = trace::takeUpTo(alternative, "}");
            m_lacksState = false;
            if (name.starts_with('?')) {
                fits = holds(name.substr(1)) && !m_lacksState && fits;
            } else if (auto value = valueAt(name.substr(name.starts_with('=') ? 1 : 0))) {
                bound.values.emplace(name, std::move(*value));
            } else {
                fits = fits && name.empty();
            }
            bound.lacksStates = bound.lacksStates || m_lacksState;
        }
        bound.awaitsSends = m_awaitsSends;
        return fits;
    }

private:
    std::optional<TemplateValue> valueAt(std::string_view path)
    {
        const auto found = resolve(path, 0).unpacked().values;
        TemplateValue value{.count = found.size()};
        for (std::size_t i = 0; i < std::min(found.size(), TemplateValue::maxItems); ++i) {
            value.items.push_back(*found[i]);
        }
        return found.empty() ? std::nullopt : std::optional(std::move(value));
    }

    bool holds(std::string_view guard)
    {
        const auto equals = findOutsideBrackets(guard, "=");
        if (equals == guard.size()) {
            const bool isNegated = guard.starts_with('!');
            const auto found = resolve(guard.substr(isNegated ? 1 : 0), 0);
            // The condition "!" holds if the evaluator's own value is not set.
            const bool isSet = found.isList
                ? !found.values.empty()
                : !trace::CardEvaluator(m_about, found.single()).holds("!");
            return isSet != isNegated;
        }
        const bool isNegated = equals > 0 && guard[equals - 1] == '!';
        const auto left = guard.substr(0, equals - (isNegated ? 1 : 0));
        auto right = guard.substr(equals + 1);
        if (right.starts_with('[') && right.ends_with(']')) {
            const auto one = displayedTextsAt(left);
            const auto other = displayedTextsAt(right.substr(1, right.size() - 2));
            return !one.empty() && !other.empty() && (one == other) != isNegated;
        }
        const auto text = trace::CardEvaluator(m_about, resolve(left, 0).single()).textAt("");
        while (!right.empty()) {
            if (text == trace::takeUpTo(right, "|")) {
                return !isNegated;
            }
        }
        return isNegated;
    }

    std::vector<std::string> displayedTextsAt(std::string_view path)
    {
        std::vector<std::string> texts;
        for (const auto* value : resolve(path, 0).unpacked().values) {
            texts.push_back(templateItemText(*value, m_about, {}));
        }
        return texts;
    }

    PathResult resolve(std::string_view path, int depth)
    {
        constexpr int maxDepth = 4;
        if (depth > maxDepth) {
            return {};
        }
        const auto root = takePathName(path);
        if (root == "write" || root == "sent") {
            return inEffects(root == "write" ? trace::Kind::Write : trace::Kind::Send, path, depth);
        }
        return follow(rootNamed(root), path, depth);
    }

    PathResult follow(PathResult found, std::string_view path, int depth)
    {
        while (!path.empty() && (found.isList || found.single() != nullptr)) {
            const char opener = path.front();
            path.remove_prefix(1);
            if (opener == '.') {
                found = afterName(found, takePathName(path));
            } else if (opener == '[') {
                const auto end = findOutsideBrackets(path, "]");
                found = underKey(found, resolve(path.substr(0, end), depth + 1).single());
                path.remove_prefix(std::min(end + 1, path.size()));
            } else {
                return {};
            }
        }
        return found;
    }

    PathResult rootNamed(std::string_view root)
    {
        const auto& event = m_trace[m_id];
        if (root == "node" || root == "from" || root == "to") {
            const bool isPeer = root == (event.kind == trace::Kind::Send ? "to" : "from");
            const auto node = isPeer ? event.peer : event.node;
            return node ? ofNode(node) : PathResult{};
        }
        if (root == "message") {
            return event.payload ? keep(event.payload->describe()) : PathResult{};
        }
        if (root == "before" || root == "after") {
            auto state = PathResult::of(root == "before" ? m_states.before : m_states.after);
            m_lacksState = m_lacksState || state.values.empty();
            return state;
        }
        if (root == "entry") {
            const auto* change = m_states.entry == nullptr ? mainChangeOf(logChanges()) : nullptr;
            return PathResult::of(change != nullptr ? &change->entry : m_states.entry);
        }
        if (isLogChangeRoot(root)) {
            return changedEntries(root);
        }
        if (root == "parameters") {
            return PathResult::of(&m_about.parameters);
        }
        return root == "step" ? namesOfPlannedSteps() : markNamed(root);
    }

    PathResult markNamed(std::string_view root)
    {
        for (std::size_t i = 0; i < m_marks.size(); ++i) {
            if (root == std::to_string(i + 1)) {
                const NodeId node(static_cast<std::uint32_t>(m_marks[i].number));
                return m_marks[i].isNode
                    ? ofNode(analysis::requests::traceRequestId({node, 0}, m_about).client)
                    : keep(describe::Value::integer(describe::shapeOfKind(describe::ShapeKind::Int),
                                                    m_marks[i].number));
            }
        }
        return {};
    }

    /// Returns the steps of all chains of the board "steps". They count from 1, so the list begins
    /// with an empty name.
    PathResult namesOfPlannedSteps()
    {
        const auto& pictures = m_about.card.pictures;
        const auto board = std::ranges::find(pictures.boards, "steps", &node::BoardCard::kind);
        if (board == pictures.boards.end()) {
            return {};
        }
        const auto plan = trace::CardEvaluator(m_about, &m_about.parameters)
                              .textAt(trace::fieldPathOf(*board, "plan"));
        PathResult names{keep(TemplateValue::ofText("").items.front()).values, true};
        for (const auto& chain :
             analysis::requests::stepPlansIn(plan.value_or(""), pictures, *board).chains) {
            for (const auto& step : chain.steps) {
                names.values.push_back(
                    keep(TemplateValue::ofText(step.name).items.front()).single());
            }
        }
        return names;
    }

    const std::vector<LogChange>& logChanges()
    {
        m_lacksState = m_lacksState || LogView(m_states.after).field() == nullptr;
        if (!m_logChanges) {
            m_logChanges = logChangesOf(m_trace, m_id, m_states);
        }
        return *m_logChanges;
    }

    PathResult changedEntries(std::string_view root)
    {
        const LogView before(m_states.before);
        const LogView after(m_states.after);
        PathResult list{.isList = true};
        const auto add = [&](const LogView& log, std::uint64_t first, std::uint64_t end) {
            for (auto index = std::max(first, log.start()); index < std::min(end, log.end());
                 ++index) {
                if (const auto* entry = log.at(index)) {
                    list.from = list.values.empty() ? index : list.from;
                    list.to = index;
                    list.values.push_back(entry);
                }
            }
        };
        for (const auto& change : logChanges()) {
            if (change.kind == LogChange::Kind::Overwritten && root == "discarded") {
                add(before, change.first, change.last + 1);
            } else if (change.kind == LogChange::Kind::Appended && root == "appended") {
                add(after, change.first, change.last + 1);
            }
        }
        if (root == "committed" && before.committed() && after.committed()) {
            // A step can commit an entry, and then move the entry into a snapshot.
            add(before, *before.committed() + 1, std::min(*after.committed() + 1, after.start()));
            add(after, *before.committed() + 1, *after.committed() + 1);
        }
        return list;
    }

    /// Follows the path in the step's first write or message that has it. Writes directly follow
    /// their step in the trace, but messages leave only when those writes are on disk.
    PathResult inEffects(trace::Kind kind, std::string_view path, int depth)
    {
        constexpr std::uint64_t maxEventsUntilSent = 2000;
        const auto last = m_id.value + maxEventsUntilSent;
        bool hasSent = false;
        EventId id(m_id.value + 1);
        for (; id.value <= m_trace.size(); ++id.value) {
            const auto& effect = m_trace[id];
            if (effect.cause != m_id && (kind == trace::Kind::Write || id.value > last)) {
                return {};
            }
            if (effect.cause == m_id && effect.kind == kind && effect.payload) {
                hasSent = true;
                auto found = follow(keep(effect.payload->describe()), path, depth);
                if (!found.values.empty()) {
                    return found;
                }
            }
        }
        m_awaitsSends = m_awaitsSends || (kind == trace::Kind::Send && !hasSent);
        return {};
    }

    PathResult afterName(const PathResult& found, std::string_view name)
    {
        if (const auto* child = found.single() != nullptr ? found.single()->find(name) : nullptr) {
            return PathResult::of(child);
        }
        const auto list = found.unpacked();
        if (!list.isList) {
            return inMap(found.single(), name);
        }
        if (name == "size") {
            return ofNumber(list.values.size());
        }
        if (list.from != 0 && (name == "from" || name == "to")) {
            return ofNumber(name == "from" ? list.from : list.to);
        }
        if (name == "last") {
            return PathResult::of(list.values.empty() ? nullptr : list.values.back());
        }
        if (!name.empty() && name.find_first_not_of("0123456789") == std::string_view::npos) {
            for (std::size_t i = 0; i < list.values.size(); ++i) {
                if (name == std::to_string(i)) {
                    return PathResult::of(list.values[i]);
                }
            }
            return {};
        }
        PathResult fields{.isList = true};
        for (const auto* element : list.values) {
            if (const auto* field = element->find(name); field != nullptr && field->exists()) {
                fields.values.push_back(field);
            }
        }
        return fields;
    }

    /// Applies "size", "keys", "values" or "last" to a map, or to a record that wraps one.
    PathResult inMap(const describe::Value* value, std::string_view name)
    {
        if (value == nullptr || !value->held().exists()) {
            return {};
        }
        const auto& held = value->held();
        const auto& children = held.children();
        if (held.kind() == describe::ShapeKind::Record) {
            const auto contents = held.shape()->contents();
            return contents && *contents < children.size()
                ? afterName(PathResult::of(&children[*contents]), name)
                : PathResult{};
        }
        if (held.kind() != describe::ShapeKind::Map) {
            return {};
        }
        if (name == "size" || name == "last") {
            return name == "size" ? ofNumber(children.size() / 2)
                                  : PathResult::of(children.empty() ? nullptr : &children.back());
        }
        PathResult list{.isList = name == "keys" || name == "values"};
        for (std::size_t i = name == "keys" ? 0 : 1; list.isList && i < children.size(); i += 2) {
            list.values.push_back(&children[i]);
        }
        return list;
    }

    PathResult underKey(const PathResult& container, const describe::Value* key)
    {
        if (key == nullptr || !key->held().exists()) {
            return {};
        }
        for (const auto& log : {LogView(m_states.before), LogView(m_states.after)}) {
            if (log.field() != nullptr && log.field() == container.single()) {
                return PathResult::of(log.at(numberIn(key).value_or(0)));
            }
        }
        if (container.isList) {
            const auto index = numberIn(key).value_or(container.values.size());
            return PathResult::of(index < container.values.size() ? container.values[index]
                                                                  : nullptr);
        }
        const auto& held = key->held();
        // A mark is a signed number, also if the protocol has passed a large unsigned key.
        const auto text = held.kind() == describe::ShapeKind::Text ? held.asText()
            : held.kind() == describe::ShapeKind::Int
            ? std::to_string(static_cast<std::uint64_t>(held.asInt()))
            : describe::toText(held);
        return PathResult::of(container.single()->find(text));
    }

    PathResult keep(describe::Value value)
    {
        return PathResult::of(&m_kept.emplace_back(std::move(value)));
    }
    PathResult ofNumber(std::uint64_t number)
    {
        return keep(TemplateValue::ofNumber(number).items.front());
    }
    PathResult ofNode(NodeId node) { return keep(TemplateValue::ofNodes({node}).items.front()); }

    const trace::Trace& m_trace;
    const trace::RunInfo& m_about;
    EventId m_id;
    std::span<const node::RuleValue> m_marks;
    StepStates m_states;
    std::deque<describe::Value> m_kept; ///< the values that results point to
    std::optional<std::vector<LogChange>> m_logChanges;
    bool m_lacksState = false; ///< true if the current placeholder needs an unknown state
    bool m_awaitsSends = false;
};

} // namespace

BoundTemplate bindTemplate(std::string_view pattern, const trace::Trace& trace, EventId id,
                           std::span<const node::RuleValue> values, StepStates states)
{
    PlaceholderResolver resolver(trace, id, values, states);
    BoundTemplate bound{.pattern = std::string(pattern.substr(0, maxTemplateLength)),
                        .isComplete = false};
    const auto alternatives = alternativesOf(bound.pattern);
    for (std::size_t i = 0; i < alternatives.size() && !bound.isComplete; ++i) {
        bound.alternative = i;
        bound.values.clear();
        bound.isComplete = resolver.bind(alternatives[i], bound);
    }
    return bound;
}

StateFieldNames fieldsReadBy(std::string_view pattern, const trace::RunInfo& about)
{
    const auto logFields = logFieldsOf(about);
    StateFieldNames names;
    pattern = pattern.substr(0, maxTemplateLength);
    // A path begins after a brace, a bracket, or the signs of a guard or a quotation.
    for (auto at = pattern.find_first_of("{[?!="); at != std::string_view::npos;
         at = pattern.find_first_of("{[?!=", at + 1)) {
        auto path = pattern.substr(at + 1);
        const auto root = takePathName(path);
        bool readsLog = root == "entry" || isLogChangeRoot(root);
        if ((root == "before" || root == "after") && path.starts_with('.')) {
            path.remove_prefix(1);
            readsLog = logFields.contains(*names.emplace(takePathName(path)).first);
        }
        if (readsLog) {
            names.insert(logFields.begin(), logFields.end());
        }
    }
    return names;
}

FilledTemplate fillRuleTemplate(std::string_view pattern, const trace::Trace& trace, EventId id,
                                std::span<const node::RuleValue> values, StepStates states,
                                const Vocabulary& vocabulary)
{
    const auto bound = bindTemplate(pattern, trace, id, values, states);
    return {labelTextOf(bound, trace.about(), vocabulary), bound.isComplete};
}

} // namespace lightcone::render
