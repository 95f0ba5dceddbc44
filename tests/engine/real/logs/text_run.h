#pragma once

#include "engine/describe/text.h"
#include "engine/real/logs/import.h"
#include "engine/trace/event_text.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fmt/format.h>
#include <string>
#include <vector>

namespace lightcone::real::logs {

using Texts = std::vector<std::string>;

/// Builds input files from alternating names and texts.
inline std::vector<InputFile> logFiles(const Texts& namesAndTexts)
{
    std::vector<InputFile> inputs;
    for (std::size_t i = 0; i + 1 < namesAndTexts.size(); i += 2) {
        inputs.push_back(makeInput(namesAndTexts[i], namesAndTexts[i + 1]).value());
    }
    return inputs;
}

/// Imports the files. Without a mapping, the format is detected from the content.
inline std::vector<ImportedRun> runsOfText(const std::vector<InputFile>& inputs,
                                           std::string_view mapping = {})
{
    ImportOptions options;
    options.mapping = mapping.empty() ? std::nullopt : std::optional(parseMapping(mapping).value());
    return importRuns(inputs, options).value();
}

inline ImportedRun runOfText(const std::string& text, std::string_view mapping = {})
{
    return runsOfText(logFiles({"a.log", text}), mapping).front();
}

template <class Words>
Texts narrationOf(const ImportedRun& run, Words words)
{
    Texts texts;
    forEach(*run.trace, EventId(1), EventId(run.trace->size()),
            [&](EventId id, const trace::Event& event) {
                const auto logged = trace::logSourceOf(event);
                if (auto text = logged ? words(id, event, *logged) : std::string(); !text.empty()) {
                    texts.push_back(std::move(text));
                }
            });
    return texts;
}

/// Returns "n1 text" for each event that comes from a log line, in the order of the trace.
inline Texts linesOfRun(const ImportedRun& run)
{
    return narrationOf(run, [&](EventId, const trace::Event& event, const trace::Logged& logged) {
        const bool isLine = logged.line != 0 && !logged.text.empty() && !isNotChecked(event)
            && event.kind != trace::Kind::Say && event.kind != trace::Kind::Violation;
        return isLine ? run.trace->about().nameOf(event.node) + " " + logged.text : "";
    });
}

/// Returns each message as "n1:3 > n2:4", with the line numbers of both ends, and with "~" if the
/// message is inferred.
inline Texts arrowsOfRun(const ImportedRun& run)
{
    const auto& trace = *run.trace;
    return narrationOf(run,
                       [&](EventId id, const trace::Event& event, const trace::Logged& logged) {
                           return event.kind != trace::Kind::Deliver
                               ? ""
                               : fmt::format("{}:{} {} {}:{}", trace.about().nameOf(event.peer),
                                             trace::logSourceOf(trace[event.cause])->line,
                                             trace::isInferred(trace, id) ? '~' : '>',
                                             trace.about().nameOf(event.node), logged.line);
                       });
}

inline Texts nodesOfRun(const ImportedRun& run)
{
    Texts names;
    for (const auto& member : run.trace->about().members) {
        names.push_back(member.name);
    }
    return names;
}

/// Returns each violation or suspicion with its line and rule: "broken 17 one vote a term",
/// "suspect 17 …".
inline Texts accusationsOf(const ImportedRun& run)
{
    return narrationOf(run, [&](EventId, const trace::Event& event, const trace::Logged& logged) {
        const bool broken = event.kind == trace::Kind::Violation;
        const bool suspect = isNotChecked(event) && trace::textOf(event).starts_with("suspect");
        return broken || suspect
            ? fmt::format("{} {} {}", broken ? "broken" : "suspect", logged.line,
                          run.trace->about().card.invariants.at(event.tag).name)
            : "";
    });
}

inline std::string lastStateOf(const ImportedRun& run, std::string_view node)
{
    const auto& about = run.trace->about();
    const auto state = run.states->at(EventId(run.trace->size()));
    return describe::toText(state.node(about.names().find(node).value())->state, about.names());
}

} // namespace lightcone::real::logs
