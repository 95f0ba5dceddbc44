#include "tests/tidy/rules.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <map>
#include <optional>
#include <regex>
#include <set>
#include <string_view>

namespace lightcone::tidy {
namespace {

using namespace std::string_literals;

constexpr std::size_t maximumLines = 700;

// The floors of the engine, from the lowest. Rooms on the same floor do not include each other.
const std::map<std::string, int>& engineFloors()
{
    static const std::map<std::string, int> floors{
        {"core", 0},     {"asio", 0},     {"describe", 1},    {"language", 1},   {"process", 2},
        {"kv", 2},       {"node", 3},     {"trace", 4},       {"protocols", 4},  {"modules", 4},
        {"faults", 5},   {"history", 5},  {"acts", 6},        {"analysis", 7},   {"query", 8},
        {"judge", 8},    {"sim", 8},      {"picture", 8},     {"measure", 8},    {"lesson", 9},
        {"scenario", 9}, {"episodes", 9}, {"script", 10},     {"session", 11},   {"hosting", 12},
        {"find", 13},    {"cluster", 13}, {"programs", 13},   {"systems", 13},   {"web", 13},
        {"import", 13},  {"course", 12},  {"experiment", 13}, {"incidents", 12}, {"ancestry", 2},
    };
    return floors;
}

// The floors of the views: shared parts are at the bottom, the window is at the top.
int viewsFloor(const std::string& room)
{
    static const std::map<std::string, int> floors{
        {"theme", 0},
        {"run", 2},
        {"window", 4},
    };
    const auto found = floors.find(room);
    return found == floors.end() ? 3 : found->second;
}

const std::set<std::string>& roomsOpenToViews()
{
    static const std::set<std::string> rooms{
        "modules",  "session",  "scenario", "lesson",   "picture", "query",    "measure", "trace",
        "describe", "language", "core",     "episodes", "acts",    "analysis", "course"};
    return rooms;
}

std::vector<std::string> partsOf(std::string_view path)
{
    std::vector<std::string> parts;
    while (true) {
        const auto slash = path.find('/');
        parts.emplace_back(path.substr(0, slash));
        if (slash == std::string_view::npos) {
            return parts;
        }
        path.remove_prefix(slash + 1);
    }
}

/// The parts of a path: `engine/protocols/raft/raft.h` has the side engine, the room protocols and
/// the folder raft.
struct SourcePath
{
    std::string side; ///< engine, views, app or tests.
    std::string room; ///< The folder below.
    std::string folder; ///< The folder below that, if there is one.
};

SourcePath sourcePathOf(std::string_view path)
{
    const auto parts = partsOf(path);
    SourcePath place;
    place.side = parts[0];
    if (parts.size() > 2) {
        place.room = parts[1];
    }
    if (parts.size() > 3) {
        place.folder = parts[2];
    }
    return place;
}

bool isQt(const Include& include)
{
    static const std::regex pattern("^Q[A-Z]|^Qt");
    return std::regex_search(include.target, pattern);
}

using Complaint = std::optional<std::string>;

Complaint arrowFromEngine(const SourcePath& from, const SourcePath& to)
{
    if (to.side != "engine") {
        return "the engine stands on nothing above it: no \"" + to.side + "/\"";
    }
    if (from.room == to.room) {
        if (from.room == "protocols" && from.folder != to.folder) {
            return "a protocol does not know another protocol: \"" + to.folder + "\"";
        }
        return std::nullopt;
    }
    if (to.room == "protocols") {
        return "nobody includes a protocol; the catalog hands it out";
    }
    const auto& floors = engineFloors();
    const auto here = floors.find(from.room);
    const auto there = floors.find(to.room);
    if (here == floors.end() || there == floors.end()) {
        return "engine/" + (here == floors.end() ? from.room : to.room)
            + " is not a room of the house: give it a floor in tests/tidy/rules.cpp";
    }
    if (there->second >= here->second) {
        return "engine/" + from.room + " may include lower floors only, and engine/" + to.room
            + " is not below it";
    }
    return std::nullopt;
}

Complaint arrowFromViews(const SourcePath& from, const SourcePath& to, const std::string& target)
{
    if (to.side == "views") {
        const bool allowed = from.room == to.room || viewsFloor(to.room) < viewsFloor(from.room);
        return allowed ? Complaint()
                       : "views/" + from.room + " includes another view, views/" + to.room
                + ": what two views share goes to views/common/theme or views/common/run";
    }
    if (to.side != "engine") {
        return "views stand on nothing above them: no \"" + to.side + "/\"";
    }
    if (target == "engine/node/card.h" || (to.room != "node" && target.ends_with("/module.h"))
        || target == "engine/analysis/checkers/verdict.h" || target == "engine/analysis/checkers/checks.h"
        || roomsOpenToViews().contains(to.room)) {
        return std::nullopt;
    }
    return "views see course, session, scenario, lesson, episodes, picture, query, measure, "
           "analysis, acts, trace, describe, "
           "language, core, modules, each module's module.h, verdicts and engine/node/card.h, not "
           "\""
        + target + "\"";
}

Complaint arrowFromTests(const std::string& path, const SourcePath& to)
{
    const bool ownTests =
        path.starts_with("tests/engine/protocols/" + to.folder + "/") && !to.folder.empty();
    if (to.side == "engine" && to.room == "protocols" && !ownTests) {
        return "only a protocol's own tests include it; others take it from the catalog";
    }
    return std::nullopt;
}

Complaint arrow(const std::string& path, const Include& include)
{
    const SourcePath from = sourcePathOf(path);
    const bool withoutQt = from.side == "engine" || path.starts_with("app/cli/")
        || path.starts_with("app/node/") || path.starts_with("app/common/")
        || path.starts_with("tests/engine/") || path.starts_with("tests/support/");
    if (withoutQt && isQt(include)) {
        return "no Qt here: <" + include.target + ">";
    }
    if (!include.quoted || include.target.ends_with(".moc")) {
        return std::nullopt;
    }
    const SourcePath to = sourcePathOf(include.target);
    static const std::set<std::string> sides{"engine", "views", "app", "tests"};
    if (!sides.contains(to.side)) {
        return "includes start at the project's root: \"" + include.target + "\"";
    }
    if (from.side == "tests") {
        return arrowFromTests(path, to);
    }
    if (to.side == "tests") {
        return "the product does not include its tests: \"" + include.target + "\"";
    }
    if (from.side == "engine") {
        return arrowFromEngine(from, to);
    }
    if (from.side == "views") {
        return arrowFromViews(from, to, include.target);
    }
    if (to.side == "engine" && to.room == "protocols") {
        return "nobody includes a protocol; the catalog hands it out";
    }
    return std::nullopt;
}

/// A pattern that is forbidden in some rooms of the engine.
struct Ban
{
    std::regex pattern;
    std::set<std::string> rooms;
    std::string sentence;
};

const std::vector<Ban>& bans()
{
    const std::set<std::string> pure{
        "core",  "describe", "kv",      "node",     "protocols", "faults",    "history",
        "query", "judge",    "sim",     "script",   "picture",   "lesson",    "episodes",
        "acts",  "analysis", "measure", "scenario", "course",    "incidents", "ancestry"};
    const std::set<std::string> machines{"kv", "protocols", "faults", "sim", "ancestry"};
    std::set<std::string> all;
    for (const auto& [room, floor] : engineFloors()) {
        all.insert(room);
    }
    static const std::vector<Ban> list{
        {std::regex(
             R"(\b(to_?(lower|upper)(_copy)?|strn?casecmp|strcoll|atof|stol?[df]|iequals)"
             R"(|is(alnum|alpha|blank|cntrl|x?digit|graph|lower|print|punct|space|upper))\b)"),
         all, "the result depends on the locale: use engine/core/ascii.h or std::from_chars"},
        {std::regex(R"(\b(random_device|mt19937|\w+_distribution|drand48)\b|\bs?rand\s*\()"), pure,
         "chance comes from the dice of engine/core, whose numbers are the same everywhere"},
        {std::regex(
             R"(\b(system|steady|high_resolution|utc|tai|gps|file)_clock\b|::now\s*\(\s*\)(?! const))"
             R"(|\b(gettimeofday|clock_gettime|localtime|gmtime)\b|\btime\s*\(\s*(nullptr|NULL|0)\s*\))"),
         pure, "time is handed in as a moment; nothing here reads a clock"},
        {std::regex(R"(\bstd::(j?thread|async|mutex|shared_mutex|condition_variable)\b)"
                    R"(|\bthread_local\b|\bsleep_(for|until)\b)"),
         pure, "no thread, lock or sleep here: the room is a pure function of its input"},
        {std::regex(
             R"(\bstd::(j?thread|async|condition_variable|promise)\b|\bsleep_(for|until)\b)"),
         {"session/core", "course", "session/branches", "session/playback", "session/sources",
          "session/saving"},
         "a session's core runs in slices: threads belong to BranchingSession"},
        {std::regex(R"(\bunordered_(flat_|node_)?(multi)?(map|set)\b)"), machines,
         "the order of a hash differs between libraries: use an ordered container"},
        {std::regex(R"(\b(map|set)<\s*(const\s+)?[\w:]+(\s+const)?\s*\*)"), machines,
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
    const SourcePath place = sourcePathOf(source.path);
    if (place.side != "engine" || place.room.empty() || !source.path.ends_with(".h")) {
        return;
    }
    std::string expected = "namespace lightcone";
    if (place.room == "protocols" && !place.folder.empty()) {
        expected += "::protocols::" + place.folder;
    } else if (place.folder == "source" || place.folder == "recorder") {
        expected += "::session"; // a module's side of the session's interfaces
    } else if (place.folder == "mirror") {
        expected += "::mirror";

    } else if (place.room == "import") {
        expected += "::importing"; // import is a word of C++
    } else if (place.room != "core") {
        expected += "::" + place.room;
    }
    const std::regex pattern(expected + R"(\b)");
    // A header that only includes others needs no namespace.
    const bool gathers = std::ranges::all_of(source.code, [](const std::string& line) {
        const auto first = line.find_first_not_of(' ');
        return first == std::string::npos || line[first] == '#';
    });
    const bool found = gathers || std::ranges::any_of(source.code, [&](const std::string& line) {
                           return std::regex_search(line, pattern);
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

std::vector<Finding> checkArrows(const Source& source)
{
    std::vector<Finding> findings;
    for (const Include& include : includesOf(source)) {
        if (const Complaint complaint = arrow(source.path, include)) {
            findings.push_back({source.path, include.line, *complaint});
        }
    }
    return findings;
}

std::vector<Finding> checkDeterminism(const Source& source)
{
    std::vector<Finding> findings;
    const SourcePath place = sourcePathOf(source.path);
    // The pacer belongs to the allocator, and threads share a trace's model. Neither changes a
    // result.
    if (place.side != "engine" || source.path.starts_with("engine/core/free_pacer.")
        || source.path == "engine/analysis/requests/model.cpp") {
        return findings;
    }
    if (place.room == "protocols" || place.room == "sim" || place.room == "kv"
        || place.room == "faults") {
        checkBannedHeaders(source, findings);
    }
    for (const Ban& ban : bans()) {
        if (!ban.rooms.contains(place.room)
            && !ban.rooms.contains(place.room + "/" + place.folder)) {
            continue;
        }
        for (std::size_t i = 0; i < source.code.size(); ++i) {
            if (std::regex_search(source.code[i], ban.pattern)) {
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
    static const std::array<std::pair<std::regex, const char*>, 3> banned{{
        {std::regex(R"([aA]bout(\(\))?(\.|->)origin\b|engine/trace/origins\.h)"),
         "views and pictures know no source: ask trace::capabilitiesOf()"},
        {std::regex(R"(\b(actOf|writtenActOf|parseAct|istringstream|getline|sscanf)\b)"),
         "views and pictures parse no act and no parameter: ask engine/analysis/requests"},
        {std::regex(R"(\banalysis::(Requests|StaleReads|Availability)\b(?!::)|\bAnswer::Done\b)"
                    R"(|(\+=|\+\+|count_if).*\bKind::(Request|Reply)\b)"),
         "views and pictures neither pair nor count requests: ask analysis::Model"},
    }};
    for (std::size_t i = 0; i < source.directives.size(); ++i) {
        for (const auto& [pattern, sentence] : banned) {
            if (std::regex_search(source.directives[i], pattern)) {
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
        "app/cli/logs/log_expectation.", "engine/describe/text.", "engine/faults/network/link_model.",
        "engine/lessons/trial_wording.", "engine/session/library/library.",
        "engine/lessons/tasks/task_condition.",
        // of the texts of other programs
        "app/desktop/application.", "engine/real/cluster/host/metrics_port.",
        "engine/real/support/hosting/stderr_tail.", "engine/real/logs/etcd", "engine/real/logs/hashicorp/",
        "engine/real/logs/input/", "engine/real/logs/jepsen/", "engine/real/logs/text/",
        "engine/real/systems/etcd/rafthttp.",
        // of stored words
        "engine/faults/actions/", "engine/real/logs/exported/", "engine/session/saving/",
        "engine/trace/silence."};
    const auto isIn = [&](std::string_view folder) { return source.path.starts_with(folder); };
    std::vector<Finding> findings;
    if (isIn("tests/") || std::ranges::any_of(readers, isIn)) {
        return findings;
    }
    // A literal with #, < or = is markup or a setting.
    static const std::regex search(
        R"(\b((starts|ends)(_with|With)|r?find|contains|indexOf|lastIndexOf|split|hasPart|textAfter))"
        R"(\(([\w.>-]+, )?(QStringLiteral\(|tr\(|u)?"(?![^"]*[#<=])([^"]*[a-z]:? |[,;:.]? ([a-z]|·)))"
        R"(|[=!]= *(QStringLiteral\(|tr\(|u)?"[^"]*[a-z] [a-z])");
    static const std::regex twoWords(R"(".*[a-z]{2} [a-z]{2}.*")");
    bool isInPattern = false;
    for (std::size_t i = 0; i < source.code.size(); ++i) {
        const auto has = [&](const char* part) {
            return source.code[i].find(part) != std::string::npos;
        };
        isInPattern =
            !has("#include") && (isInPattern || has("QRegularExpression") || has("::regex"));
        const auto& line = source.directives[i];
        if ((line.find('"') != std::string::npos && std::regex_search(line, search))
            || (isInPattern && std::regex_search(source.lines[i], twoWords))) {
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
    static const std::regex unfinished(R"(\b(TO)(DO)\b|\b(FIX)(ME)\b|\bXX(X)\b)");
    for (std::size_t i = 0; i < source.lines.size(); ++i) {
        if (std::regex_search(source.lines[i], unfinished)) {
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

std::vector<Finding> checkAll(const Source& source)
{
    std::vector<Finding> findings = checkArrows(source);
    for (auto check : {checkDeterminism, checkSourceNeutrality, checkOwnSentences, checkShape}) {
        const auto more = check(source);
        findings.insert(findings.end(), more.begin(), more.end());
    }
    return findings;
}

} // namespace lightcone::tidy
