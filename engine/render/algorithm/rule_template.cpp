#include "engine/render/algorithm/rule_template.h"

#include "engine/analysis/requests/mark_index.h"
#include "engine/render/drawing/meaning.h"
#include "engine/render/drawing/staging.h"

#include <optional>

namespace lightcone::render {
namespace {

struct PlaceholderResolver
{
    const trace::Trace& trace;
    const trace::RunInfo& about;
    EventId id;
    const trace::Event& event;
    std::span<const node::RuleValue> values;
    StepStates states;
    const Vocabulary& vocabulary;

    [[nodiscard]] std::string nameOf(NodeId node) const
    {
        return displayNameOf(about, node, vocabulary);
    }

    [[nodiscard]] std::optional<std::string> below(const describe::Value* value,
                                                   std::string_view path) const
    {
        const ValueFormatter scope(about, value);
        return scope.find(path) != nullptr ? std::optional(scope.formatPath(path, vocabulary))
                                           : scope.textAt(path);
    }

    /// Looks up the path in the step's disk writes. The writes are among the step's effects, which
    /// directly follow the step in the trace.
    [[nodiscard]] std::optional<std::string> inWrites(std::string_view path) const
    {
        for (EventId effect(id.value + 1);
             effect.value <= trace.size() && trace[effect].cause == id; ++effect.value) {
            if (trace[effect].kind == trace::Kind::Write && trace[effect].payload) {
                const auto write = trace[effect].payload->describe();
                if (auto text = below(&write, path)) {
                    return text;
                }
            }
        }
        return std::nullopt;
    }

    [[nodiscard]] std::optional<std::string> at(std::string_view path) const
    {
        const auto root = trace::takeUpTo(path, ".");
        if (root == "node" || root == "from" || root == "to") {
            const bool isPeer = root == (event.kind == trace::Kind::Send ? "to" : "from");
            const auto node = isPeer ? event.peer : event.node;
            return node ? std::optional(nameOf(node)) : std::nullopt;
        }
        if (root == "message" && event.payload) {
            const auto message = event.payload->describe();
            return below(&message, path);
        }
        if (root == "before" || root == "after") {
            return below(root == "before" ? states.before : states.after, path);
        }
        if (root == "entry") {
            return below(states.entry, path);
        }
        if (root == "write") {
            return inWrites(path);
        }
        if (root == "parameters") {
            return below(&about.parameters, path);
        }
        for (std::size_t i = 0; i < values.size(); ++i) {
            if (root == std::to_string(i + 1)) {
                const NodeId node(static_cast<std::uint32_t>(values[i].number));
                return values[i].isNode
                    ? nameOf(analysis::requests::traceRequestId({node, 0}, about).client)
                    : std::to_string(values[i].number);
            }
        }
        return std::nullopt;
    }
};

} // namespace

std::string displayNameOf(const trace::RunInfo& about, NodeId id, const Vocabulary& vocabulary)
{
    const auto& names = stagingOf(vocabulary).nodeNames;
    const auto renamed = names.find(id);
    return renamed != names.end() ? renamed->second
        : id                      ? about.nameOf(id)
                                  : vocabulary.translate("none");
}

FilledTemplate fillRuleTemplate(std::string_view reported, const trace::Trace& trace, EventId id,
                                std::span<const node::RuleValue> values, StepStates states,
                                const Vocabulary& vocabulary)
{
    constexpr std::size_t longest = 1000;
    const PlaceholderResolver places{trace,  trace.about(), id,        trace[id],
                                     values, states,        vocabulary};
    // Translate before filling in the values. Otherwise a user's value could make the text match a
    // different translation pattern.
    const auto pattern = vocabulary.translate(reported.substr(0, longest));
    FilledTemplate made;
    for (std::string_view rest = pattern; !rest.empty() && made.text.size() < longest;) {
        made.text += trace::takeUpTo(rest, "{");
        if (!rest.empty()) {
            const auto value = places.at(trace::takeUpTo(rest, "}"));
            made.text += value.value_or("?");
            made.isComplete = made.isComplete && value.has_value();
        }
    }
    return made;
}

} // namespace lightcone::render
