#pragma once

#include <filesystem>
#include <iosfwd>
#include <string>
#include <vector>

namespace lightcone::session {

/// One scenario of the library, with the metadata from its text.
struct LibraryEntry
{
    std::string protocol; ///< of its cluster line; the name of its folder if it has none
    std::filesystem::path file;
    std::string title; ///< the first comment line, or the file's name
    std::string summary; ///< the comment lines right below it, joined

    /// The known mistakes that it shows: each NAME for which the text suggests `mistake=NAME`, in a
    /// comment or in the narration.
    std::vector<std::string> injectedBugs;

    int minutes = 0; ///< to read and watch it; zero if the courses do not list it
    std::string pathSummary; ///< what all lessons of its folder are about, in a few words
    bool core = false; ///< one of the few lessons that its path teaches first
    std::vector<std::string> topics{}; ///< the terms of textbooks that find it, in any language
    std::string folder{}; ///< the name of its folder, and of the path that it belongs to
};

/// The scenarios in folder/<path>/, in the order of folder/courses.txt. Those that it does not
/// list follow: scenarios at the end of their path, paths after all others, both by name.
/// Empty if the folder is missing; unreadable files are left out.
std::vector<LibraryEntry> loadLibrary(const std::filesystem::path& folder);

/// The same, and then the scenarios that the modules of protocols have brought.
std::vector<LibraryEntry> loadLibraryWithModules(const std::filesystem::path& folder);

/// Lessons that build on each other.
struct LearningPath
{
    std::string id; ///< the name of its folder
    std::string title{}; ///< from courses.txt; empty if the path is named after its protocol
    std::string summary{};
    std::vector<LibraryEntry> lessons{}; ///< in order; those of other folders too
};

/// The entries of library() by path. A lesson stands in the path of its folder, and in each other
/// one that lists it.
std::vector<LearningPath> learningPaths(const std::filesystem::path& folder);

/// The same, and then the paths that the modules of protocols have brought.
std::vector<LearningPath> allLearningPaths(const std::filesystem::path& folder);

/// A line of courses.txt: a lesson in its place.
struct CourseLesson
{
    std::string pathId; ///< the id of its path
    std::string name; ///< of the file, without its extension
    int minutes = 0;
    std::string pathSummary; ///< what the path's lessons are about
    bool core = false;
    std::string folder{}; ///< of the file
    std::string title{}; ///< of the path
};

/// Reads courses.txt: a folder with a few words about its lessons. Below it stand, indented,
/// perhaps "title: …", and the lessons: NAME or FOLDER/NAME, its minutes and perhaps "core". Lines
/// that it does not understand are left out.
std::vector<CourseLesson> courseLessons(std::istream& in);

} // namespace lightcone::session
