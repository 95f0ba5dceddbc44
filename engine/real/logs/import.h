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
        Known, ///< importRuns() reads it
        Unknown, ///< text of which only the form is guessed: importRuns() takes that, so ask first
        Unreadable, ///< `title` still names it, if anything does
    };
    Status status = Status::Unreadable;
    std::string format{}; ///< Importer::id; "text" takes a mapping
    std::string title{}; ///< after "this is": "a Zipkin trace"
};

/// The format that fits the inputs best.
DetectedFormat recognise(std::span<const InputFile>);

struct ImportOptions
{
    std::optional<Mapping> mapping{}; ///< reads all inputs by it, whatever their format
    std::string format{}; ///< an Importer::id or a preset; empty: by content
};

/// What Options::format may be.
std::vector<std::string> formatNames();

/// All runs of the inputs, at least one; ImportReport::name tells them apart. The error is
/// "cancelled" if the work was.
Result<std::vector<ImportedRun>> importRuns(std::span<const InputFile>, const ImportOptions& = {},
                                            const Progress& = {});

/// The first run of the first `lines` lines of each input; some milliseconds for 2,000.
Result<ImportedRun> preview(std::span<const InputFile>, const Mapping&, std::size_t lines);

/// The mappings that are built in.
std::vector<Mapping> presets();

/// The preset that reads the inputs, or else a guess of time, node, topic and text. In a log of
/// Raft, it infers what that leaves unread.
Mapping proposeMapping(std::span<const InputFile>);

/// A word of a line, and what it means. Offsets are bytes of Sample::text.
struct WordMeaning
{
    std::string meaning;
    std::size_t begin = 0;
    std::size_t end = 0;
};

/// A line, and how a mapping reads it.
struct SampleLine
{
    std::string file;
    std::uint64_t line = 0;
    std::string text{}; ///< without a prefix of journalctl, docker compose or kubectl
    bool understood = false;
    std::vector<WordMeaning> words{};
    std::uint64_t alike = 1; ///< lines that differ from it only in numbers
};

/// One line of each kind among the first few thousand, in their order.
Result<std::vector<SampleLine>> sampleLines(std::span<const InputFile>, const Mapping&,
                                            std::size_t maximum);

/// The mapping that also knows what this word of the line means, there and in lines like it.
Result<Mapping> assignWordMeaning(const Mapping&, std::string_view line, const WordMeaning&);

} // namespace lightcone::real::logs
