#include "engine/session/library/library.h"

#include "engine/core/ascii.h"
#include "engine/faults/actions/logical_line.h"
#include "engine/modules/modules.h"
#include "engine/node/catalog.h"
#include "engine/scenario/parser/scenario_header.h"
#include "engine/session/library/real_lesson.h"

#include <algorithm>
#include <fstream>
#include <sstream>
#include <string_view>
#include <system_error>
#include <tuple>
#include <utility>

namespace lightcone::session {

namespace {

constexpr std::size_t maxHeaderLines = 200;

/// Adds the name after each "mistake=" in the line to `mistakes`.
void addMistakes(std::string_view line, std::vector<std::string>& mistakes)
{
    constexpr std::string_view key = "mistake=";
    for (auto at = line.find(key); at != std::string_view::npos; at = line.find(key)) {
        line.remove_prefix(at + key.size());
        const auto end = std::ranges::find_if_not(
            line, [](unsigned char c) { return ascii::isAlnum(c) || c == '_'; });
        const std::string name(line.begin(), end);
        // "mistake=none" means a run without an injected bug.
        if (!name.empty() && name != "none"
            && std::ranges::find(mistakes, name) == mistakes.end()) {
            mistakes.push_back(name);
        }
    }
}

void readText(std::ifstream& in, LibraryEntry& entry)
{
    std::vector<scenario::parser::CommentLine> opening;
    bool cluster = false;
    std::size_t bytes = 0;
    std::string line;
    for (std::size_t number = 0; bytes < faults::actions::maxTextBytes && std::getline(in, line);
         ++number) {
        bytes += line.size() + 1;
        // A bug on the cluster line is already injected in this run, so it is not listed among the
        // bugs that the lesson suggests trying.
        cluster = line.starts_with("cluster ") || (cluster && line.find_first_of(" \t") == 0);
        if (line.starts_with("cluster ")) {
            std::istringstream(line.substr(line.find(' '))) >> entry.protocol;
        }
        if (!cluster) {
            addMistakes(line, entry.injectedBugs);
        }
        if (line.starts_with('#') && opening.size() == number && number < maxHeaderLines) {
            opening.push_back(faults::actions::parseCommentLine(std::string_view(line).substr(1)));
        }
    }
    const auto read = scenario::parser::parseHeader(opening);
    entry.title = opening.empty() ? entry.file.stem().string() : read.title;
    entry.summary = read.summary;
    entry.topics = read.topics;
}

/// Returns the rest of the line, without leading and trailing whitespace.
std::string restOfLine(std::istream& words)
{
    std::string rest;
    std::getline(words >> std::ws, rest);
    rest.erase(rest.find_last_not_of(" \t\r") + 1);
    return rest;
}

bool listsEntry(const CourseLesson& lesson, const LibraryEntry& entry)
{
    return lesson.folder == entry.folder && lesson.name == entry.file.stem().string();
}

/// Calls `read` for `folder` and for the lesson folder of each protocol module, and concatenates
/// the results.
auto withModules(const std::filesystem::path& folder, auto read)
{
    auto all = read(folder);
    for (const auto* protocol : node::catalog()) {
        if (const auto own = modules::lessonFolderOf(protocol->card().id); !own.empty()) {
            std::ranges::move(read(own), std::back_inserter(all));
        }
    }
    return all;
}

} // namespace

std::vector<CourseLesson> courseLessons(std::istream& in)
{
    std::vector<CourseLesson> lessons;
    CourseLesson path;
    for (std::string line; std::getline(in, line);) {
        std::istringstream words(line);
        std::string name;
        if (line.starts_with('#') || !(words >> name)) {
            continue;
        }
        if (line.front() != ' ' && line.front() != '\t') {
            path = {name, {}, 0, restOfLine(words)};
        } else if (name == "title:") {
            path.title = restOfLine(words);
        } else if (auto lesson = path;
                   !path.pathId.empty() && words >> lesson.minutes && lesson.minutes > 0) {
            const auto slash = name.find('/');
            lesson.folder = slash != std::string::npos ? name.substr(0, slash) : path.pathId;
            lesson.name = slash != std::string::npos ? name.substr(slash + 1) : name;
            std::string kind;
            words >> kind;
            lesson.core = kind == "core";
            lessons.push_back(std::move(lesson));
        }
    }
    return lessons;
}

std::vector<LibraryEntry> loadLibrary(const std::filesystem::path& folder)
{
    std::ifstream courses(folder / "courses.txt");
    const auto order = courseLessons(courses);
    std::vector<LibraryEntry> entries;
    std::error_code error;
    for (std::filesystem::recursive_directory_iterator at(folder, error), end; !error && at != end;
         at.increment(error)) {
        if (at->path().extension() != ".scenario" || isTwin(at->path())) {
            continue;
        }
        std::ifstream in(at->path());
        if (!in) {
            continue;
        }
        LibraryEntry entry;
        entry.file = at->path();
        entry.protocol = at->path().parent_path().filename().string();
        entry.folder = entry.protocol;
        readText(in, entry);
        entries.push_back(std::move(entry));
    }
    // Returns the sort key of an entry: the positions of its learning path and of its lesson in
    // `order`. Unlisted paths and lessons come last.
    const auto placeOf = [&order](const LibraryEntry& entry) {
        const auto path = std::ranges::find(order, entry.folder, &CourseLesson::pathId);
        const auto lesson = std::ranges::find_if(order, [&entry](const CourseLesson& each) {
            return each.pathId == entry.folder && listsEntry(each, entry);
        });
        return std::tuple(path, entry.folder, lesson, entry.file);
    };
    for (auto& entry : entries) {
        const auto [path, name, lesson, file] = placeOf(entry);
        entry.minutes = lesson == order.end() ? 0 : lesson->minutes;
        entry.core = lesson != order.end() && lesson->core;
        entry.pathSummary = path == order.end() ? "" : path->pathSummary;
    }
    std::ranges::sort(entries, {}, placeOf);
    return entries;
}

std::vector<LibraryEntry> loadLibraryWithModules(const std::filesystem::path& folder)
{
    return withModules(folder, loadLibrary);
}

std::vector<LearningPath> learningPaths(const std::filesystem::path& folder)
{
    const auto entries = loadLibrary(folder);
    std::vector<LearningPath> paths;
    const auto add = [&paths](LearningPath requested, LibraryEntry lesson) {
        auto path = std::ranges::find(paths, requested.id, &LearningPath::id);
        path = path != paths.end() ? path : paths.insert(path, std::move(requested));
        if (!std::ranges::contains(path->lessons, lesson.file, &LibraryEntry::file)) {
            path->lessons.push_back(std::move(lesson));
        }
    };
    std::ifstream courses(folder / "courses.txt");
    for (const auto& listed : courseLessons(courses)) {
        const auto entry = std::ranges::find_if(
            entries, [&listed](const LibraryEntry& each) { return listsEntry(listed, each); });
        if (entry != entries.end()) {
            auto lesson = *entry;
            lesson.minutes = listed.minutes;
            lesson.core = listed.core;
            add({listed.pathId, listed.title, listed.pathSummary}, std::move(lesson));
        }
    }
    for (const auto& entry : entries) {
        add({entry.folder, {}, entry.pathSummary}, entry);
    }
    return paths;
}

std::vector<LearningPath> allLearningPaths(const std::filesystem::path& folder)
{
    return withModules(folder, learningPaths);
}

} // namespace lightcone::session
