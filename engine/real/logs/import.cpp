#include "engine/real/logs/import.h"

#include "engine/real/logs/importer.h"
#include "engine/real/logs/input/memory.h"
#include "engine/real/logs/input/unreadable.h"
#include "engine/real/logs/text/presets.h"
#include "engine/real/logs/text/text_log.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace lightcone::real::logs {
namespace {

constexpr std::string_view textFormat = "text";
/// The max number of file names in a list. Each of up to 1,000 runs stores a copy of the list.
constexpr std::size_t maxFilesNamed = 200;

/// An importer, and how well each input fits it.
struct ImporterMatch
{
    const Importer* importer = nullptr;
    std::vector<FormatMatch> fits{};
    FormatMatch best = FormatMatch::No;
};

bool isBlankInput(const InputFile& input)
{
    return input.text.find_first_not_of(" \t\n") == std::string::npos;
}

ImporterMatch choiceOf(const Importer& importer, std::span<const InputFile> inputs)
{
    ImporterMatch choice{&importer};
    for (const auto& input : inputs) {
        auto fit = input.binary ? FormatMatch::No : importer.recognise(input);
        if (fit == FormatMatch::Possible && !unreadableFormatOf(input).title.empty()) {
            fit = FormatMatch::No;
        }
        choice.fits.push_back(fit);
        choice.best = std::max(choice.best, fit);
    }
    return choice;
}

/// Returns the importer that fits the inputs best. The result's `importer` is null if no importer
/// can read them.
ImporterMatch bestChoice(std::span<const InputFile> inputs)
{
    ImporterMatch best{.best = FormatMatch::Companion};
    for (const auto& importer : importers()) {
        if (best.best == FormatMatch::Sure) {
            break;
        }
        if (auto choice = choiceOf(importer, inputs); choice.best > best.best) {
            best = std::move(choice);
        }
    }
    return best;
}

const Importer* importerNamed(std::string_view id)
{
    const auto all = importers();
    const auto found = std::ranges::find(all, id, &Importer::id);
    return found != all.end() ? &*found : nullptr;
}

/// Selects the inputs for a format that the caller has specified. A text file from a folder is left
/// out only if it is a mapping, or if it does not fit the format while another file does.
ImporterMatch forcedChoice(const Importer& importer, std::span<const InputFile> inputs)
{
    auto choice = importer.id == textFormat ? ImporterMatch{&importer} : choiceOf(importer, inputs);
    choice.fits.resize(inputs.size());
    for (std::size_t i = 0; i < inputs.size(); ++i) {
        const bool isLog = !inputs[i].inFolder
            || (choice.best <= FormatMatch::Companion && !inputs[i].name.ends_with(".mapping"));
        if (isLog && !inputs[i].binary && !isBlankInput(inputs[i])) {
            choice.fits[i] = std::max(choice.fits[i], FormatMatch::Possible);
        }
    }
    return choice;
}

Error refusalOf(std::span<const InputFile> inputs)
{
    if (inputs.empty()) {
        return fail("expected at least one log");
    }
    const auto* input = &inputs.front();
    for (const auto& each : inputs) {
        input = isBlankInput(*input) ? &each : input;
    }
    const auto format = unreadableFormatOf(*input);
    return Error{fmt::format("expected a log, a history or a trace, but this is {}{}{}",
                             format.title.empty() ? "a different kind of file" : format.title,
                             format.advice.empty() ? "" : ": ", format.advice),
                 input->name};
}

Result<std::vector<ImportedRun>> readChoice(const ImporterMatch& choice,
                                            std::span<const InputFile> inputs,
                                            const Mapping* mapping, const Progress& progress)
{
    std::vector<std::string_view> leftOut;
    for (std::size_t i = 0; i < choice.fits.size(); ++i) {
        if (choice.fits[i] == FormatMatch::No) {
            leftOut.push_back(inputs[i].name);
        }
    }
    if (choice.importer == nullptr || leftOut.size() == inputs.size()) {
        return refusalOf(inputs);
    }
    if (leftOut.empty()) {
        return choice.importer->read({inputs, progress, mapping});
    }
    std::vector<InputFile> fitting;
    for (std::size_t i = 0; i < inputs.size(); ++i) {
        if (choice.fits[i] != FormatMatch::No) {
            fitting.push_back(inputs[i]);
        }
    }
    fitting.front().remarks.push_back(
        fmt::format("Files of another kind are left out: {}.", fileListText(leftOut)));
    return choice.importer->read({fitting, progress, mapping});
}

/// Imports the inputs with the best importer. After etcd's importer, also tries that of
/// hashicorp/raft, because one journal may contain both kinds of logs.
Result<std::vector<ImportedRun>> readByContent(std::span<const InputFile> inputs,
                                               const Progress& progress)
{
    const auto choice = bestChoice(inputs);
    auto runs = readChoice(choice, inputs, nullptr, progress);
    const auto other = runs && choice.importer->id == "etcd"
        ? choiceOf(*importerNamed("hashicorp"), inputs)
        : ImporterMatch{};
    if (other.best != FormatMatch::Sure) {
        return runs;
    }
    auto more = readChoice(other, inputs, nullptr, progress);
    if (!more) {
        return more;
    }
    std::ranges::move(*more, std::back_inserter(*runs));
    return runs;
}

Result<std::vector<ImportedRun>> readByOptions(std::span<const InputFile> inputs,
                                               const ImportOptions& options,
                                               const Progress& progress)
{
    const auto mapping = options.mapping ? options.mapping : presetNamed(options.format, inputs);
    if (!mapping && options.format.empty()) {
        return readByContent(inputs, progress);
    }
    const auto* importer = importerNamed(mapping ? textFormat : options.format);
    if (importer == nullptr) {
        return fail(fmt::format("expected a format ({}), found '{}'",
                                fmt::join(formatNames(), ", "), options.format));
    }
    return readChoice(forcedChoice(*importer, inputs), inputs, mapping ? &*mapping : nullptr,
                      progress);
}

} // namespace

bool ImportJob::reportProgress(std::size_t input, std::size_t offset) const
{
    double all = 1;
    double done = static_cast<double>(offset);
    for (std::size_t i = 0; i < inputs.size(); ++i) {
        all += static_cast<double>(inputs[i].text.size());
        done += i < input ? static_cast<double>(inputs[i].text.size()) : 0;
    }
    progress.report(std::min(done / all, 1.0) / 2);
    return !progress.cancelled();
}

Progress ImportJob::finishProgress() const
{
    auto half = progress;
    half.report = [whole = progress.report](double share) { whole(0.5 + share / 2); };
    return half;
}

std::string fileListText(std::span<const std::string_view> names)
{
    const auto named = std::min(names.size(), maxFilesNamed);
    return fmt::format("{}{}", fmt::join(names.first(named), ", "),
                       named < names.size() ? fmt::format(" and {} more", names.size() - named)
                                            : "");
}

std::vector<std::string> formatNames()
{
    std::vector<std::string> names;
    for (const auto& importer : importers()) {
        names.emplace_back(importer.id);
    }
    names.insert(names.end(), {"6.824", "go", "shiviz", "zookeeper", "patroni"});
    return names;
}

DetectedFormat recognise(std::span<const InputFile> inputs)
{
    using Is = DetectedFormat::Status;
    const auto choice = bestChoice(inputs);
    if (choice.importer == nullptr) {
        return {Is::Unreadable,
                {},
                inputs.empty() ? "" : std::string(unreadableFormatOf(inputs.front()).title)};
    }
    const std::string id(choice.importer->id);
    if (id != textFormat) {
        return {Is::Known, id, std::string(choice.importer->title)};
    }
    if (const auto preset =
            choice.best > FormatMatch::Possible ? presetFor(inputs) : std::nullopt) {
        return {Is::Known, id, titleOf(*preset)};
    }
    const auto mapping = proposeMapping(inputs);
    const bool isInferred = std::ranges::any_of(mapping.rules, &MappingRule::isGuess)
        || std::ranges::any_of(mapping.fields, &MeaningAssignment::isGuess);
    return {choice.best > FormatMatch::Possible || isInferred ? Is::Known : Is::Unknown, id,
            titleOf(mapping)};
}

Result<std::vector<ImportedRun>> importRuns(std::span<const InputFile> inputs,
                                            const ImportOptions& options, const Progress& progress)
{
    const auto largest = std::ranges::max_element(
        inputs, {}, [](const InputFile& each) { return each.text.size(); });
    return catchOutOfMemory(inputs.empty() ? "" : largest->name,
                            [&] { return readByOptions(inputs, options, progress); });
}

Result<ImportedRun> preview(std::span<const InputFile> inputs, const Mapping& mapping,
                            std::size_t lines)
{
    std::vector<InputFile> beginnings;
    for (const auto& input : inputs) {
        std::size_t end = 0;
        for (std::size_t i = 0; i < lines && end < input.text.size(); ++i) {
            end = std::min(input.text.find('\n', end), input.text.size()) + 1;
        }
        beginnings.push_back(
            {input.name, input.text.substr(0, end), input.binary, false, input.inFolder});
    }
    auto runs = importRuns(beginnings, {mapping});
    return runs ? Result<ImportedRun>(std::move(runs->front())) : runs.error();
}

} // namespace lightcone::real::logs
