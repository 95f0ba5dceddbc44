#include "app/cli/traces/handout_options.h"

#include "app/cli/run_options.h"
#include "app/common/wrong_input.h"
#include "engine/session/saving/saved_selection.h"
#include "engine/session/saving/session_metadata.h"

#include <charconv>
#include <fmt/format.h>

namespace lightcone::cli {
namespace {

/// Parses "3", "3-5", "3-" or "-5" as numbers from 1 to `count`.
std::optional<std::pair<std::size_t, std::size_t>> parseNumberRange(std::string_view text,
                                                                    std::size_t count)
{
    const auto numberOf = [](std::string_view digits, std::size_t ifEmpty) -> std::size_t {
        std::size_t number = 0;
        const auto* end = digits.data() + digits.size();
        return digits.empty()                                        ? ifEmpty
            : std::from_chars(digits.data(), end, number).ptr == end ? number
                                                                     : 0;
    };
    const auto dash = text.find('-');
    const auto first = numberOf(text.substr(0, dash), text.size() > 1 ? 1 : 0);
    const auto last =
        dash == std::string_view::npos ? first : numberOf(text.substr(dash + 1), count);
    return first >= 1 && first <= last && last <= count ? std::optional(std::pair(first, last))
                                                        : std::nullopt;
}

/// Returns the events of the parts that the option, "choices" or "rounds", selects.
render::FigurePart selectedPartsOf(const Options& given, const std::string& option,
                                   std::span<const render::FigurePart> parts)
{
    if (parts.empty()) {
        refuse(
            fmt::format("--{0}: the run has no {0}; select times with --from and --until", option));
    }
    const auto text = given.get<std::string>(option);
    const auto numbers = parseNumberRange(text, parts.size());
    if (!numbers) {
        constexpr std::size_t maxListed = 30;
        std::string list;
        for (std::size_t i = 0; i < std::min(parts.size(), maxListed) && !parts[i].title.empty();
             ++i) {
            list += fmt::format("{}{} is {}", i == 0 ? ": " : "; ", i + 1, parts[i].title);
        }
        refuse(fmt::format("--{} '{}': expected a number or FIRST-LAST, from 1 to {}{}", option,
                           text, parts.size(), list));
    }
    return explain::episodes::rangeOfParts(
        parts.subspan(numbers->first - 1, numbers->second - numbers->first + 1));
}

/// Returns the rules by which the window counts the choices of the saved session.
session::StopRules stopRulesOfScenario(const std::string& scenario)
{
    return {session::readSelection(scenario).showsSyncs ? session::Stepping::ShowsSyncs
                                                        : session::Stepping::CompletesSyncs,
            session::readMetadata(scenario).joinedActs};
}

} // namespace

void addHandoutOptions(Options& given)
{
    given.add()("title", options::value<std::string>(),
                "the title of an svg figure; default: its most important decision")(
        "choices", options::value<std::string>(),
        "svg of these choices of manual stepping, such as 4-12")(
        "rounds", options::value<std::string>(),
        "svg of these rounds, counted from the left of the figure, such as 3-4")(
        "board", "svg with the board below the timeline");
}

void checkHandoutOptions(const Options& given)
{
    const auto picture = given.find("picture").value_or("timeline");
    const bool isSvg = given.find("to") == "svg";
    const bool isFigure = isSvg && picture != "nodes" && picture != "slide";
    for (const std::string option : {"title", "choices", "rounds"}) {
        const bool namesFigure =
            option == "title" && (given.has("request") || given.has("episode"));
        if (given.has(option) && !isFigure && !namesFigure) {
            refuse("--" + option + " needs --to svg, and the picture timeline, overview or board");
        }
    }
    if (given.has("board") && (!isFigure || picture == "board")) {
        refuse("--board needs --to svg, and the picture timeline or overview");
    }
    if (given.has("choices") && (given.has("rounds") || given.has("from") || given.has("until"))) {
        refuse("--choices selects the range, so it cannot be combined with --rounds, --from or "
               "--until");
    }
    if (given.has("dark") && (!isSvg || given.has("light"))) {
        refuse("--dark needs --to svg, and cannot be combined with --light");
    }
}

explain::episodes::HandoutOptions
handoutOptionsOf(const Options& given, const trace::TracePtr& trace, render::SvgOptions timeline)
{
    using explain::episodes::HandoutContent;
    if (given.has("choices") || given.has("rounds")) {
        const auto range = given.has("choices")
            ? selectedPartsOf(
                  given, "choices",
                  explain::episodes::choicesOfHandout(*trace, EventId(trace->size()),
                                                      stopRulesOfScenario(trace->about().scenario)))
            : selectedPartsOf(given, "rounds", explain::episodes::roundsOfHandout(trace, timeline));
        timeline.first = range.first;
        timeline.last = range.last;
    }
    return {std::move(timeline),
            given.find("picture") == "board" ? HandoutContent::Board
                : given.has("board")         ? HandoutContent::MessagesAndBoard
                                             : HandoutContent::Messages,
            given.find("title"), resources()};
}

} // namespace lightcone::cli
