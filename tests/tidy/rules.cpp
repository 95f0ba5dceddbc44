#include "tests/tidy/rules.h"

#include "tests/tidy/layers.h"
#include "tests/tidy/pattern.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <map>
#include <string_view>

namespace lightcone::tidy {
namespace {

using namespace std::string_literals;

constexpr std::size_t maximumLines = 700;

/// A pattern that is forbidden in some folders of the engine.
struct Ban
{
    Pattern pattern;
    std::vector<std::string> folders;
    std::string sentence;
};

bool isInOneOf(const Source& source, const std::vector<std::string>& folders)
{
    return std::ranges::any_of(
        folders, [&](const std::string& folder) { return source.path.starts_with(folder + "/"); });
}

const std::vector<Ban>& bans()
{
    static const std::vector<std::string> all{"engine"};
    static const std::vector<std::string> pure{
        "engine/core",      "engine/describe", "engine/kv",      "engine/node",
        "engine/protocols", "engine/faults",   "engine/sim",     "engine/analysis",
        "engine/render",    "engine/scenario", "engine/explain", "engine/lessons"};
    static const std::vector<std::string> machines{"engine/kv", "engine/protocols", "engine/faults",
                                                   "engine/sim"};
    static const std::vector<Ban> list{
        {Pattern(R"(\b(to_?(lower|upper)(_copy)?|strn?casecmp|strcoll|atof|stol?[df]|iequals)"
                 R"(|is(alnum|alpha|blank|cntrl|x?digit|graph|lower|print|punct|space|upper))\b)"),
         all, "the result depends on the locale: use engine/core/ascii.h or std::from_chars"},
        {Pattern(R"(\b(random_device|mt19937|\w+_distribution|drand48)\b|\bs?rand\s*\()"), pure,
         "chance comes from the dice of engine/core, whose numbers are the same everywhere"},
        {Pattern(
             R"(\b(system|steady|high_resolution|utc|tai|gps|file)_clock\b|::now\s*\(\s*\)(?! const))"
             R"(|\b(gettimeofday|clock_gettime|localtime|gmtime)\b|\btime\s*\(\s*(nullptr|NULL|0)\s*\))"),
         pure, "time is handed in as a moment; nothing here reads a clock"},
        {Pattern(R"(\bstd::(j?thread|async|mutex|shared_mutex|condition_variable)\b)"
                 R"(|\bthread_local\b|\bsleep_(for|until)\b)"),
         pure, "no thread, lock or sleep here: the module is a pure function of its input"},
        {Pattern(R"(\bstd::(j?thread|async|condition_variable|promise)\b|\bsleep_(for|until)\b)"),
         {"engine/session/core", "engine/lessons", "engine/session/branches",
          "engine/session/playback", "engine/session/sources", "engine/session/saving"},
         "a session's core runs in slices: threads belong to BranchingSession"},
        {Pattern(R"(\bunordered_(flat_|node_)?(multi)?(map|set)\b)"), machines,
         "the order of a hash differs between libraries: use an ordered container"},
        {Pattern(R"(\b(map|set)<\s*(const\s+)?[\w:]+(\s+const)?\s*\*)"), machines,
         "the order of pointers differs between runs: order by id"},
    };
    return list;
}

const std::map<std::string, std::string>& bannedHeaders()
{
    static const std::map<std::string, std::string> headers{
        {"random", "<random> gives other numbers in another library: use the dice of engine/core"},
        {"thread", "no thread here"},
        {"mutex", "no lock here"},
        {"future", "no thread here"},
        {"condition_variable", "no lock here"},
        {"ctime", "nothing here reads a clock"},
    };
    return headers;
}

void checkBannedHeaders(const Source& source, std::vector<Finding>& findings)
{
    for (const Include& include : includesOf(source)) {
        const auto ban = bannedHeaders().find(include.target);
        if (ban != bannedHeaders().end()) {
            findings.push_back({source.path, include.line, ban->second});
        }
    }
}

void checkNamespace(const Source& source, std::vector<Finding>& findings)
{
    // text.h has the conversions between strings that all views use.
    if (!isInOneOf(source, {"engine", "views"}) || !source.path.ends_with(".h")
        || source.path == "views/common/theme/text.h") {
        return;
    }
    const auto module = moduleOf(source.path);
    std::string expected = "namespace lightcone";
    if (module != "engine/core") {
        for (const char each : module.substr(std::min(module.find('/'), module.size()))) {
            expected += each == '/' ? "::"s : std::string(1, each);
        }
    }
    const Pattern pattern(expected + R"(\b)");
    // A header that only includes others needs no namespace.
    const bool gathers = std::ranges::all_of(source.code, [](const std::string& line) {
        const auto first = line.find_first_not_of(' ');
        return first == std::string::npos || line[first] == '#';
    });
    const bool found = gathers || std::ranges::any_of(source.code, [&](const std::string& line) {
                           return pattern.isFoundIn(line);
                       });
    if (!found) {
        findings.push_back(
            {source.path, 1, "a folder is a namespace: expected \"" + expected + "\""});
    }
}

/// Only older versions of fmt declare it in <fmt/format.h>.
void checkJoinHeader(const Source& source, std::vector<Finding>& findings)
{
    const auto use = std::ranges::find_if(source.code, [](const std::string& line) {
        return line.find("fmt::join(") != std::string::npos;
    });
    if (use != source.code.end()
        && std::ranges::find(source.lines, "#include <fmt/ranges.h>"s) == source.lines.end()) {
        findings.push_back({source.path, static_cast<int>(use - source.code.begin()) + 1,
                            "fmt::join needs #include <fmt/ranges.h>"});
    }
}

} // namespace

std::vector<Finding> checkDeterminism(const Source& source)
{
    std::vector<Finding> findings;
    // The pacer belongs to the allocator, and threads share a trace's model. Neither changes a
    // result.
    if (source.path.starts_with("engine/core/free_pacer.")
        || source.path == "engine/analysis/requests/request_model.cpp"
        || source.path == "engine/analysis/rounds/round.cpp") {
        return findings;
    }
    if (isInOneOf(source, {"engine/protocols", "engine/sim", "engine/kv", "engine/faults"})) {
        checkBannedHeaders(source, findings);
    }
    for (const Ban& ban : bans()) {
        if (!isInOneOf(source, ban.folders)) {
            continue;
        }
        for (std::size_t i = 0; i < source.code.size(); ++i) {
            if (ban.pattern.isFoundIn(source.code[i])) {
                findings.push_back({source.path, static_cast<int>(i) + 1, ban.sentence});
            }
        }
    }
    return findings;
}

std::vector<Finding> checkSourceNeutrality(const Source& source)
{
    std::vector<Finding> findings;
    if (!source.path.starts_with("views/") && !source.path.starts_with("engine/render/")) {
        return findings;
    }
    static const std::array<std::pair<Pattern, const char*>, 3> banned{{
        {Pattern(R"([aA]bout(\(\))?(\.|->)origin\b|engine/trace/origins\.h)"),
         "views and pictures know no source: ask trace::capabilitiesOf()"},
        {Pattern(R"(\b(actOf|parseActEvent|parseAct|istringstream|getline|sscanf)\b)"),
         "views and pictures parse no act and no parameter: ask engine/analysis/requests"},
        {Pattern(
             R"(\brequests::(RequestTracker|StaleReadDetector|OutageDetector)\b(?!::)|\bAnswer::Done\b)"
             R"(|(\+=|\+\+|count_if).*\bKind::(Request|Reply)\b)"),
         "views and pictures neither pair nor count requests: ask "
         "analysis::requests::RequestModel"},
    }};
    for (std::size_t i = 0; i < source.directives.size(); ++i) {
        for (const auto& [pattern, sentence] : banned) {
            if (pattern.isFoundIn(source.directives[i])) {
                findings.push_back({source.path, static_cast<int>(i) + 1, sentence});
            }
        }
    }
    return findings;
}

std::vector<Finding> checkOwnSentences(const Source& source)
{
    constexpr std::array readers{
        // of a language
        "app/cli/logs/log_expectation.", "engine/describe/text.",
        "engine/faults/network/link_model.", "engine/lessons/attempt_formatter.",
        "engine/session/library/deciding_line.", "engine/session/library/library.",
        "engine/lessons/tasks/task_condition.",
        // of the texts of other programs
        "app/desktop/application.", "engine/real/cluster/host/metrics_port.",
        "engine/real/support/hosting/stderr_tail.", "engine/real/logs/etcd",
        "engine/real/logs/hashicorp/", "engine/real/logs/input/", "engine/real/logs/jepsen/",
        "engine/real/logs/readers/command_restarts.", "engine/real/logs/text/",
        "engine/real/systems/etcd/rafthttp.",
        // of stored words
        "app/cli/grammar/protected_files.", "engine/faults/actions/", "engine/real/logs/exported/",
        "engine/real/cluster/host/advice/", "engine/session/saving/", "engine/trace/silence."};
    const auto isIn = [&](std::string_view folder) { return source.path.starts_with(folder); };
    std::vector<Finding> findings;
    if (isIn("tests/") || std::ranges::any_of(readers, isIn)) {
        return findings;
    }
    // A literal with #, < or = is markup or a setting.
    static const Pattern search(
        R"(\b((starts|ends)(_with|With)|r?find|contains|indexOf|lastIndexOf|split|containsText|textAfter))"
        R"(\(([\w.>-]+, )?(QStringLiteral\(|tr\(|u)?"(?![^"]*[#<=])([^"]*[a-z]:? |[,;:.]? ([a-z]|·)))"
        R"(|[=!]= *(QStringLiteral\(|tr\(|u)?"[^"]*[a-z] [a-z])");
    static const Pattern twoWords(R"(".*[a-z]{2} [a-z]{2}.*")");
    bool isInPattern = false;
    for (std::size_t i = 0; i < source.code.size(); ++i) {
        const auto has = [&](const char* part) {
            return source.code[i].find(part) != std::string::npos;
        };
        isInPattern =
            !has("#include") && (isInPattern || has("QRegularExpression") || has("::regex"));
        const auto& line = source.directives[i];
        if ((line.find('"') != std::string::npos && search.isFoundIn(line))
            || (isInPattern && twoWords.isFoundIn(source.lines[i]))) {
            findings.push_back({source.path, static_cast<int>(i) + 1,
                                "no code reads our own English: let the engine give a value"});
        }
        isInPattern = isInPattern && !has(";") && !has("{");
    }
    return findings;
}

std::vector<Finding> checkShape(const Source& source)
{
    std::vector<Finding> findings;
    if (source.lines.size() > maximumLines) {
        findings.push_back({source.path, static_cast<int>(source.lines.size()),
                            std::to_string(source.lines.size()) + " lines, at most "
                                + std::to_string(maximumLines) + ": split it by conversation"});
    }
    if (source.path.ends_with(".h")
        && std::ranges::find(source.lines, "#pragma once"s) == source.lines.end()) {
        findings.push_back({source.path, 1, "a header begins with #pragma once"});
    }
    static const Pattern unfinished(R"(\b(TO)(DO)\b|\b(FIX)(ME)\b|\bXX(X)\b)");
    for (std::size_t i = 0; i < source.lines.size(); ++i) {
        if (unfinished.isFoundIn(source.lines[i])) {
            findings.push_back({source.path, static_cast<int>(i) + 1,
                                "unfinished work belongs in the tracker, not in the code"});
        }
    }
    const bool isProtocol =
        source.path.starts_with("engine/protocols/") && source.path.ends_with(".cpp");
    for (std::size_t i = 0; isProtocol && i < source.code.size(); ++i) {
        if (source.code[i].find("m_node.m_") != std::string::npos) {
            findings.push_back({source.path, static_cast<int>(i) + 1,
                                "a role lists the fields that it uses in its header"});
        }
    }
    checkNamespace(source, findings);
    checkJoinHeader(source, findings);
    return findings;
}

std::vector<Finding> checkNoRelease(const Source& source)
{
    // "release" alone is allowed, because protocols release locks and shards.
    static const Pattern release(
        R"((?i)\b(releases?|version|lightcone) (up to |before |since )?\d+\.\d)"
        R"(|\b(earlier|older|old|previous|former) releases?\b|release\w*\W{1,6}\d+\.\d)"
        R"(|(\.|->|string(_view)?&? )release\b(?!\()|currentRelease|LIGHTCONE_VERSION)");
    std::vector<Finding> findings;
    if (!isInOneOf(source, {"engine/protocols", "engine/kv", "engine/sim"})) {
        return findings;
    }
    for (std::size_t i = 0; i < source.lines.size(); ++i) {
        if (release.isFoundIn(source.lines[i])) {
            findings.push_back({source.path, static_cast<int>(i) + 1,
                                "there is one behaviour: only readers of stored data know a "
                                "release, as engine/trace/formats/stored_settings.h does"});
        }
    }
    return findings;
}

std::vector<Finding> checkAll(const Source& source)
{
    std::vector<Finding> findings = checkLayers(source);
    for (auto check :
         {checkDeterminism, checkSourceNeutrality, checkOwnSentences, checkShape, checkNoRelease}) {
        const auto more = check(source);
        findings.insert(findings.end(), more.begin(), more.end());
    }
    return findings;
}

} // namespace lightcone::tidy
