#pragma once

#include "engine/describe/text.h"
#include "engine/real/logs/import.h"

#include <gtest/gtest.h>

#include <fmt/format.h>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::real::logs {

using ForeignFiles = std::vector<std::pair<std::string, std::string>>;
using Text = std::vector<std::string>;

inline std::vector<InputFile> foreignInputs(const ForeignFiles& files)
{
    std::vector<InputFile> inputs;
    for (const auto& file : files) {
        inputs.push_back(makeInput(file.first, file.second).value());
    }
    return inputs;
}

/// Imports files, and describes their first run as texts that tests can compare.
struct ForeignRun
{
    explicit ForeignRun(const ForeignFiles& files)
        : runs(importRuns(foreignInputs(files)).value())
        , run(runs.front())
    {
    }

    explicit ForeignRun(const std::string& text)
        : ForeignRun(ForeignFiles{{"pasted", text}})
    {
    }

    template <class Words>
    [[nodiscard]] Text each(trace::Kind kind, Words words) const
    {
        Text message;
        forEach(*run.trace, EventId(1), EventId(run.trace->size()),
                [&](EventId id, const trace::Event& event) {
                    if (auto text = event.kind == kind ? words(id, event) : ""; !text.empty()) {
                        message.push_back(std::move(text));
                    }
                });
        return message;
    }

    [[nodiscard]] std::string name(NodeId node) const { return run.trace->about().nameOf(node); }

    static std::string textOf(const trace::Event& event)
    {
        return event.payload->describe().find("text")->asText();
    }

    /// Returns each message as "n1 > n2 Vote", with "~" instead of ">" if the message is inferred.
    [[nodiscard]] Text arrows() const
    {
        return each(trace::Kind::Deliver, [&](EventId id, const trace::Event& event) {
            return fmt::format("{} {} {} {}", name(event.peer),
                               trace::isInferred(*run.trace, id) ? '~' : '>', name(event.node),
                               event.payload->name());
        });
    }

    /// Returns the node of each event of this kind: "n1", or "n1 n2" for an event with a peer.
    [[nodiscard]] Text nodesOf(trace::Kind kind) const
    {
        return each(kind, [&](EventId, const trace::Event& event) {
            return name(event.node) + (event.peer ? " " + name(event.peer) : "");
        });
    }

    [[nodiscard]] Text summaries() const
    {
        return each(trace::Kind::Say,
                    [](EventId, const trace::Event& event) { return textOf(event); });
    }

    /// Returns each violation as its rule and line: "One vote a term at 4".
    [[nodiscard]] Text broken() const
    {
        return each(trace::Kind::Violation,
                    [&](EventId, const trace::Event& event) { return ruleAt(event); });
    }

    [[nodiscard]] Text unchecked(bool suspect) const
    {
        return each(trace::Kind::Note, [&](EventId, const trace::Event& event) {
            return isNotChecked(event) && textOf(event).starts_with("suspect: ") == suspect
                ? ruleAt(event)
                : "";
        });
    }

    [[nodiscard]] bool accuses() const { return !broken().empty() || !unchecked(true).empty(); }

    /// A field of a node's last state.
    [[nodiscard]] std::string last(const std::string& node, std::string_view field) const
    {
        for (const auto& each : run.states->at(EventId(run.trace->size())).nodes) {
            if (const auto* value = name(each.id) == node ? each.state.find(field) : nullptr) {
                return describe::toText(*value, run.trace->about().names());
            }
        }
        return {};
    }

    std::vector<ImportedRun> runs;
    ImportedRun run;

private:
    [[nodiscard]] std::string ruleAt(const trace::Event& event) const
    {
        const auto& rule = run.trace->about().card.invariants.at(event.tag).name;
        return event.cause
            ? fmt::format("{} at {}", rule, trace::logSourceOf((*run.trace)[event.cause])->line)
            : rule;
    }
};

} // namespace lightcone::real::logs
