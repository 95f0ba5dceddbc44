#pragma once

#include "engine/real/logs/input/input.h"
#include "engine/real/logs/run/run.h"
#include "engine/real/logs/text/mapping.h"

#include <optional>
#include <span>
#include <string>
#include <vector>

namespace lightcone::real::logs {

struct DetectedFormat
{
    enum class Status : std::uint8_t {
        Known, ///< importRuns() can read the inputs
        /// Text whose line format is only a guess; importRuns() would use the guess, so ask the
        /// user first.
        Unknown,
        Unreadable, ///< `title` still names the format, if it is recognised
    };
    Status status = Status::Unreadable;
    std::string format{}; ///< an Importer::id; the format "text" needs a mapping
    std::string title{}; ///< completes "this is …": "a Zipkin trace"
};

/// Returns the format that fits the inputs best.
DetectedFormat recognise(std::span<const InputFile>);

struct ImportOptions
{
    /// If set, all inputs are read with this mapping, whatever their format.
    std::optional<Mapping> mapping{};
    /// An Importer::id or a preset's name; empty to detect the format from the content.
    std::string format{};
};

/// Returns the valid values of ImportOptions::format.
std::vector<std::string> formatNames();

/// Imports all runs in the inputs. There is at least one run, and ImportReport::name tells the runs
/// apart. Fails with the error "cancelled" if the import was cancelled.
Result<std::vector<ImportedRun>> importRuns(std::span<const InputFile>, const ImportOptions& = {},
                                            const Progress& = {});

/// Returns the names separated by commas. Of a very long list, the rest is only counted.
std::string fileListText(std::span<const std::string_view> names);

/// Imports the first `lines` lines of each input, and returns the first run. Takes a few
/// milliseconds for 2,000 lines.
Result<ImportedRun> preview(std::span<const InputFile>, const Mapping&, std::size_t lines);

/// Returns the built-in mappings.
std::vector<Mapping> presets();

/// Returns the preset that can read the inputs, or else a mapping that guesses the time, node,
/// topic and text of each line. For a Raft log, also infers what that mapping leaves unparsed.
Mapping proposeMapping(std::span<const InputFile>);

/// A word of a log line, and its meaning. The offsets are bytes of SampleLine::text.
struct WordMeaning
{
    std::string meaning;
    std::size_t begin = 0;
    std::size_t end = 0;
};

/// A log line, and how a mapping parses it.
struct SampleLine
{
    std::string file;
    std::uint64_t line = 0;
    std::string text{}; ///< without a prefix of journalctl, docker compose or kubectl
    bool understood = false;
    std::vector<WordMeaning> words{};
    std::uint64_t alike = 1; ///< the number of lines that are equal to this one except for numbers
};

/// Returns one sample of each kind of line among the first few thousand lines, in input order.
Result<std::vector<SampleLine>> sampleLines(std::span<const InputFile>, const Mapping&,
                                            std::size_t maximum);

/// Returns the mapping, extended so that the word has the given meaning in this line and in similar
/// lines.
Result<Mapping> assignWordMeaning(const Mapping&, std::string_view line, const WordMeaning&);

} // namespace lightcone::real::logs
