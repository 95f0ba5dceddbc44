#pragma once

#include <filesystem>
#include <iosfwd>
#include <string>
#include <vector>

namespace lightcone::session {

/// One scenario of the library, with the metadata from its text.
struct LibraryEntry
{
    std::string protocol; ///< from the cluster line; the folder's name if there is none
    std::filesystem::path file;
    std::string title; ///< the first comment line, or the file's name
    std::string summary; ///< the comment lines right below the title, joined

    /// The injected bugs that the lesson shows: each NAME for which a comment or the narration
    /// suggests `mistake=NAME`.
    std::vector<std::string> injectedBugs;

    /// The time to read and watch the lesson; zero if courses.txt does not list it.
    int minutes = 0;
    std::string pathSummary; ///< a short description of all lessons in the folder
    bool core = false; ///< true for the few lessons that a path teaches first
    /// Textbook terms under which a search finds the lesson, in any language.
    std::vector<std::string> topics{};
    std::string folder{}; ///< the name of the folder, which is also the id of the lesson's path
};

/// Returns the scenarios in folder/<path>/, in the order of folder/courses.txt. Unlisted scenarios
/// come at the end of their path, and unlisted paths after all other paths, both sorted by name.
/// The result is empty if the folder is missing. Unreadable files are skipped.
std::vector<LibraryEntry> loadLibrary(const std::filesystem::path& folder);

/// Like loadLibrary(), followed by the scenarios that protocol modules provide.
std::vector<LibraryEntry> loadLibraryWithModules(const std::filesystem::path& folder);

/// Lessons that build on each other.
struct LearningPath
{
    std::string id; ///< the name of the path's folder
    std::string title{}; ///< from courses.txt; empty if the path is named after its protocol
    std::string summary{};
    std::vector<LibraryEntry> lessons{}; ///< in order; may include lessons of other folders
};

/// Returns the entries of loadLibrary(), grouped by path. A lesson appears in the path of its
/// folder, and in every other path that lists it.
std::vector<LearningPath> learningPaths(const std::filesystem::path& folder);

/// Like learningPaths(), followed by the paths that protocol modules provide.
std::vector<LearningPath> allLearningPaths(const std::filesystem::path& folder);

/// A lesson's line in courses.txt, with the data of its path.
struct CourseLesson
{
    std::string pathId;
    std::string name; ///< the file name without its extension
    int minutes = 0;
    std::string pathSummary; ///< what the path's lessons are about
    bool core = false;
    std::string folder{}; ///< the folder that contains the file
    std::string title{}; ///< the title of the path
};

/// Parses courses.txt. Each path begins with a line that has its folder and a short description.
/// The indented lines below it hold an optional "title: …" and the lessons: NAME or FOLDER/NAME,
/// the minutes, and optionally "core". Unrecognised lines are skipped.
std::vector<CourseLesson> courseLessons(std::istream& in);

} // namespace lightcone::session
