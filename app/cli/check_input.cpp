#include "app/cli/check_input.h"

#include "app/cli/load.h"
#include "engine/check/jepsen/edn.h"
#include "engine/check/jepsen/jepsen.h"
#include "engine/check/linearizability.h"
#include "engine/check/trace_history.h"
#include "engine/trace/formats/blocks.h"
#include "engine/trace/formats/lightcone_file.h"

#include <filesystem>
#include <fmt/format.h>
#include <fstream>
#include <iostream>
#include <iterator>
#include <utility>

namespace lightcone::cli {

namespace {

using checking::Datum;
using checking::Operation;

bool isTrace(std::string_view beginning)
{
    return beginning.starts_with(trace::formats::fileMark.substr(0, 1));
}

Result<CheckInput> ofJudged(Result<anomalies::JudgedHistory> judged, bool damaged,
                            const std::string& name)
{
    if (!judged) {
        auto error = judged.error();
        error.file = name;
        return error;
    }
    CheckInput input;
    input.judged = std::move(*judged);
    input.damaged = damaged;
    input.name = name;
    return input;
}

Result<CheckInput> ofTrace(trace::TracePtr trace, bool damaged, const std::string& name,
                           const anomalies::HistoryOptions& options)
{
    if (anomalies::hasWorkload(trace->about())) {
        return ofJudged(anomalies::judgeRun(*trace, options), damaged, name);
    }
    CheckInput input;
    checking::TraceHistory gathered(trace);
    gathered.grow(EventId(trace->size()));
    input.history = gathered.history();
    if (input.history.operations().empty() && !checking::hasHistory(trace->about())) {
        return fail("expected a run whose clients put and get keys, found one of "
                    + trace->about().card.title);
    }
    input.trace = std::move(trace);
    input.damaged = damaged;
    input.name = name;
    return input;
}

/// The stream may be a pipe: what is read to find the workload is kept, and read again.
Result<CheckInput> ofText(std::istream& in, const std::string& name,
                          anomalies::HistoryOptions options)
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
    const auto workload = anomalies::workloadOf(keeping, options);
    if (!workload) {
        return ofJudged(workload.error(), false, name);
    }
    if (*workload != anomalies::linearizableWorkload) {
        options.workload = std::string(*workload);
        seen.append(std::istreambuf_iterator<char>(in), {});
        return ofJudged(anomalies::judgeHistory(seen, options), false, name);
    }
    std::string_view unread = seen;
    const describe::TextSource again([&](char* buffer, std::size_t size) {
        const auto count = unread.copy(buffer, size);
        unread.remove_prefix(count);
        return count + take(buffer + count, size - count);
    });
    CheckInput input;
    auto history = checking::readJepsen(again, &input.times);
    if (!history) {
        auto error = history.error();
        error.file = name;
        return error;
    }
    input.history = std::move(*history);
    input.name = name;
    return input;
}

Result<CheckInput> fromStdin(const anomalies::HistoryOptions& options)
{
    const std::string name = "the standard input";
    const auto first = std::cin.peek();
    if (first == std::istream::traits_type::eof()
        || !isTrace(std::string(1, static_cast<char>(first)))) {
        return ofText(std::cin, name, options);
    }
    std::string bytes(std::istreambuf_iterator<char>(std::cin), {});
    auto opened = trace::formats::readLightcone(std::move(bytes), name);
    if (!opened) {
        return opened.error();
    }
    if (opened->damage) {
        std::cerr << "lightcone-cli: " << name << ": " << *opened->damage << '\n';
    }
    return ofTrace(opened->trace, opened->damage.has_value(), name, options);
}

/// Parses a value from the command line as EDN. Any other input is taken as a string.
Datum valueOfWord(const std::string& word)
{
    checking::edn::Reader reader(word);
    const auto value = reader.next();
    const auto more = reader.next();
    const bool one = value && *value && more && !*more;
    if (!one || (*value)->kind == checking::edn::Kind::Symbol) {
        return checking::datum(word);
    }
    return (*value)->kind == checking::edn::Kind::Nil ? Datum()
                                                      : Datum(checking::edn::toText(**value));
}

/// The position of the '=' in KEY=VALUE. A quoted string alone is a value without a key.
std::size_t signIn(const std::string& word)
{
    return word.starts_with('"') && word.find("\"=") == std::string::npos ? std::string::npos
                                                                          : word.find('=');
}

} // namespace

std::string CheckInput::process(const Operation& operation) const
{
    if (trace == nullptr) {
        return "process " + checking::plain(history.nameOf(operation.process));
    }
    return operation.request
        ? trace->about().nameOf(clientId(static_cast<std::uint32_t>(operation.process)))
        : "before the run";
}

std::string CheckInput::place(const Operation& operation) const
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

Result<CheckInput> openCheckInput(const std::string& path, const anomalies::HistoryOptions& options)
{
    if (path == "-") {
        return fromStdin(options);
    }
    std::ifstream in(path, std::ios::binary);
    if (!in || std::filesystem::is_directory(path)) {
        return Error{"the file cannot be read", path};
    }
    const auto first = in.peek();
    const bool empty = first == std::istream::traits_type::eof();
    if (path.ends_with(".scenario")
        || (!empty && isTrace(std::string(1, static_cast<char>(first))))) {
        const auto recording = session::openRecording(path, ShownWork(path).work());
        if (!recording) {
            return recording.error();
        }
        if (recording->damage) {
            std::cerr << "lightcone-cli: " << path << ": " << *recording->damage << '\n';
        }
        return ofTrace(recording->trace, recording->damage.has_value(), path, options);
    }
    in.clear();
    return ofText(in, path, options);
}

Result<void> setInitials(checking::History& history, const std::vector<std::string>& values)
{
    std::set<std::string> keys;
    for (const auto& word : values) {
        const auto sign = signIn(word);
        if (sign == std::string::npos) {
            history.setInitial(valueOfWord(word));
            continue;
        }
        keys = keys.empty() ? checking::keysOf(history) : std::move(keys);
        const auto name = word.substr(0, sign);
        bool found = false;
        for (const auto& key : keys) {
            if (key == name || checking::plain(key) == name || key == ":" + name) {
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
    auto word = value ? checking::plain(*value) : "nil";
    if (valueOfWord(word) != value && value) {
        word = value->str(); // a text that looks like a number
    }
    word = (key.empty() ? "" : checking::plain(key) + "=") + word;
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
