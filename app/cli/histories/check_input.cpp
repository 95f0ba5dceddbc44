#include "app/cli/histories/check_input.h"

#include "app/cli/grammar/standard_streams.h"
#include "app/cli/logs/logs.h"
#include "app/cli/memory_guard.h"
#include "app/cli/open_run.h"
#include "app/cli/run_options.h"
#include "engine/analysis/checkers/linearizability/linearizability.h"
#include "engine/analysis/history/jepsen/edn.h"
#include "engine/analysis/history/jepsen/jepsen.h"
#include "engine/analysis/history/trace_history.h"
#include "engine/real/logs/input/unreadable.h"
#include "engine/real/logs/jepsen/jepsen.h"
#include "engine/trace/formats/blocks.h"
#include "engine/trace/formats/lightcone_file.h"

#include <filesystem>
#include <fmt/format.h>
#include <fstream>
#include <iostream>
#include <iterator>
#include <sstream>
#include <utility>

namespace lightcone::cli {

namespace {

using analysis::history::Datum;
using analysis::history::Operation;

constexpr const char* nameOfStandardInput = "the standard input";

/// Returns true if the first byte could begin a scenario or a compressed file. Does not consume the
/// byte. Other input can be read directly from the stream, without a copy.
bool mayBeScenarioOrPacked(std::istream& in)
{
    return std::string_view("#c \r\n\xEF\x1F").find(static_cast<char>(in.peek()))
        != std::string_view::npos;
}

/// Returns true if the first byte is that of a trace file. Does not consume the byte.
bool beginsWithTrace(std::istream& in)
{
    return in.peek() == std::istream::traits_type::to_int_type(trace::formats::fileMagic.front());
}

Result<CheckInput> inputFromWorkloadResult(Result<analysis::checkers::CheckedHistory> checked,
                                           bool damaged, const std::string& name)
{
    if (!checked) {
        return withFileName(checked.error(), name);
    }
    return CheckInput{
        .history = {}, .damaged = damaged, .name = name, .workloadResult = std::move(*checked)};
}

Result<CheckInput> ofTrace(trace::TracePtr trace, bool damaged, const std::string& name,
                           const analysis::checkers::HistoryOptions& options)
{
    if (analysis::checkers::hasWorkload(trace->about())) {
        return inputFromWorkloadResult(analysis::checkers::checkWorkloadRun(*trace, options),
                                       damaged, name);
    }
    analysis::history::TraceHistory gathered(trace);
    gathered.readEvents(EventId(trace->size()));
    auto history = gathered.history();
    if (history.operations().empty() && !analysis::history::hasHistory(trace->about())) {
        return fail("expected a run whose clients put and get keys, found one of "
                    + trace->about().card.title);
    }
    return CheckInput{std::move(history), std::move(trace), damaged, name};
}

/// Reads a history from text. The stream may be a pipe, which cannot be rewound. So the bytes that
/// are read to detect the workload are buffered and then parsed again.
Result<CheckInput> ofText(std::istream& in, const std::string& name,
                          analysis::checkers::HistoryOptions options)
{
    const auto take = [&in](char* buffer, std::size_t size) {
        in.read(buffer, static_cast<std::streamsize>(size));
        return static_cast<std::size_t>(in.gcount());
    };
    std::string seen;
    const describe::TextSource keeping([&](char* buffer, std::size_t size) {
        const auto count = take(buffer, size);
        seen.append(buffer, count);
        return count;
    });
    const auto keepRest = [&] {
        for (std::string block(describe::TextSource::blockSize, '\0'); in;) {
            seen.append(block, 0, take(block.data(), block.size()));
        }
    };
    const auto workload = analysis::checkers::workloadOf(keeping, options);
    if (!workload) {
        return withFileName(workload.error(), name);
    }
    if (*workload != analysis::checkers::linearizableWorkload) {
        options.workload = std::string(*workload);
        keepRest();
        return inputFromWorkloadResult(analysis::checkers::checkHistoryText(seen, options), false,
                                       name);
    }
    const bool transactions =
        options.workload.empty() && analysis::checkers::hasRegisterTransactions(seen);
    if (transactions) {
        keepRest();
    }
    std::string_view unread = seen;
    const describe::TextSource again([&](char* buffer, std::size_t size) {
        const auto count = unread.copy(buffer, size);
        unread.remove_prefix(count);
        return count + take(buffer + count, size - count);
    });
    CheckInput input;
    auto history = analysis::history::readJepsen(again, &input.times);
    if (!history) {
        return withFileName(history.error(), name);
    }
    input.history = std::move(*history);
    input.transactions = transactions ? std::move(seen) : std::string();
    input.name = name;
    return input;
}

CheckInput ofRecording(const session::Recording& recording, const std::string& name,
                       const analysis::checkers::HistoryOptions& options)
{
    warnOfFile(name, recording.damage);
    return required(ofTrace(recording.trace, recording.damage.has_value(), name, options));
}

CheckInput fromStdin(const analysis::checkers::HistoryOptions& options)
{
    const std::string name = nameOfStandardInput;
    if (!beginsWithTrace(std::cin)) {
        return required(ofText(std::cin, name, options));
    }
    std::string bytes(std::istreambuf_iterator<char>(std::cin), {});
    return ofRecording(recordingIn(std::move(bytes), name), name, options);
}

/// Reads the input from logs. For a Jepsen results folder, reads the folder's history as if the
/// user had named that file, and takes the consistency model from Maelstrom's options in
/// jepsen.log.
CheckInput ofLogs(const std::string& path, const Options& given,
                  analysis::checkers::HistoryOptions options)
{
    auto inputs = required(real::logs::readInputs({path}, ProgressLine(path).progress()));
    const bool isHistory =
        !hasLogOptions(given) && real::logs::recognise(inputs).format == "jepsen";
    const auto folder = std::filesystem::path(path);
    for (const auto& input : inputs) {
        if (isHistory && folder / "jepsen.log" == input.name && !options.isolation
            && options.workload.empty()) {
            options.isolation = real::logs::maelstromOptionsOf(input.head()).isolation;
        }
    }
    for (const auto* name : {"history.edn", "history.txt", "jepsen.log", ""}) {
        for (auto& input : inputs) {
            const bool isIt = input.inFolder ? input.fileName() == name
                    && folder / input.name.substr(input.name.rfind('/') + 1) == input.name
                                             : *name == 0;
            if (isHistory && isIt) {
                std::istringstream text(std::move(input.text));
                return required(ofText(text, input.name, options));
            }
        }
    }
    const auto run = chosenRun(inputs, given);
    auto input = ofTrace(run.trace, false, path, options);
    if (!input) {
        refuse(
            fmt::format(
                "expected a client history, but this is {}: check it with 'lightcone-cli import'",
                run.report.format),
            path);
    }
    return std::move(*input);
}

/// Returns true if the file is not a plain history, but is compressed or has a known log format.
bool isForeignToCheck(const std::string& path)
{
    std::ifstream in(std::filesystem::is_regular_file(path) ? path : "", std::ios::binary);
    std::string head(1 << 16, '\0');
    head.resize(static_cast<std::size_t>(in.read(head.data(), 1 << 16).gcount()));
    const auto input = real::logs::makeInput(path, head);
    if (!input || input->text.empty()) {
        return false;
    }
    using Is = real::logs::DetectedFormat::Status;
    const auto found = real::logs::recognise({&*input, 1});
    if (found.format == "jepsen") {
        return head.starts_with("\x1f\x8b") || head.contains('\0');
    }
    return found.status == Is::Known
        || (found.status == Is::Unreadable && !real::logs::mayBeHistory(*input));
}

/// Parses a value from the command line as EDN. Any other input is taken as a string.
Datum valueOfWord(const std::string& word)
{
    analysis::history::edn::Reader reader(word);
    const auto value = reader.next();
    const auto more = reader.next();
    const bool one = value && *value && more && !*more;
    if (!one || (*value)->kind == analysis::history::edn::Kind::Symbol) {
        return analysis::history::toDatum(word);
    }
    return (*value)->kind == analysis::history::edn::Kind::Nil
        ? Datum()
        : Datum(analysis::history::edn::toText(**value));
}

/// Returns the position of the '=' in KEY=VALUE, or npos if there is no key. A single quoted
/// string, such as "a=b", is a value without a key.
std::size_t signIn(const std::string& word)
{
    return word.starts_with('"') && !word.contains("\"=") ? std::string::npos : word.find('=');
}

} // namespace

std::string CheckInput::processName(const Operation& operation) const
{
    if (trace == nullptr) {
        return "process " + analysis::history::plainTextOf(history.nameOf(operation.process));
    }
    return operation.request
        ? trace->about().nameOf(clientId(static_cast<std::uint32_t>(operation.process)))
        : "before the run";
}

std::string CheckInput::locationText(const Operation& operation) const
{
    if (trace == nullptr) {
        return operation.lineEnded != 0
            ? fmt::format("lines {} to {}", operation.line, operation.lineEnded)
            : fmt::format("from line {}", operation.line);
    }
    return operation.reply
        ? fmt::format("events #{} to #{}", operation.request.value, operation.reply.value)
        : fmt::format("from event #{}", operation.request.value);
}

CheckInput openCheckInput(const std::string& path, const Options& given,
                          const analysis::checkers::HistoryOptions& options)
{
    setGuardedInput(path);
    const auto overrides = overridesOf(given);
    if (path == "-") {
        return hasLogOptions(given) || !overrides.empty() || mayBeScenarioOrPacked(std::cin)
            ? openCheckInput(claimStandardInput(), given, options)
            : fromStdin(options);
    }
    if (!overrides.empty() || namesProtocol(path)) {
        return ofRecording(openAnyRun(path, given, overrides), path, options);
    }
    if (std::filesystem::is_directory(path) || hasLogOptions(given)) {
        return ofLogs(path, given, options);
    }
    std::ifstream in(path, std::ios::binary);
    if (!in) {
        refuse("the file cannot be read", path);
    }
    if (hasExtension(path, ".scenario") || beginsWithTrace(in)) {
        return ofRecording(openTraceOrScenario(path), path, options);
    }
    in.clear();
    auto input = ofText(in, path == standardInputPath ? nameOfStandardInput : path, options);
    return input || !isForeignToCheck(path) ? required(std::move(input))
                                            : ofLogs(path, given, options);
}

Result<void> setInitials(analysis::history::History& history,
                         const std::vector<std::string>& values)
{
    std::set<std::string> keys;
    for (const auto& word : values) {
        const auto sign = signIn(word);
        if (sign == std::string::npos) {
            history.setInitial(valueOfWord(word));
            continue;
        }
        keys = keys.empty() ? analysis::checkers::keysOf(history) : std::move(keys);
        const auto name = word.substr(0, sign);
        bool found = false;
        for (const auto& key : keys) {
            if (key == name || analysis::history::plainTextOf(key) == name || key == ":" + name) {
                history.setInitial(key, valueOfWord(word.substr(sign + 1)));
                found = true;
            }
        }
        if (!found) {
            return fail("expected --initial VALUE or KEY=VALUE with a key of the history, found '"
                        + word + "'");
        }
    }
    return {};
}

std::string initialOption(const std::string& key, const Datum& value)
{
    auto word = value ? analysis::history::plainTextOf(*value) : "nil";
    if (valueOfWord(word) != value && value) {
        word = value->str(); // Keep the quotes of a string that looks like a number.
    }
    word = (key.empty() ? "" : analysis::history::plainTextOf(key) + "=") + word;
    const bool isSimple = word.find_first_of(" \"'\\$`;&|<>()[]{}*?!#~\n\t") == std::string::npos;
    if (isSimple) {
        return "--initial " + word;
    }
    std::string quoted;
    for (const char c : word) {
        quoted += c == '\'' ? std::string("'\\''") : std::string(1, c);
    }
    return "--initial '" + quoted + "'";
}

} // namespace lightcone::cli
