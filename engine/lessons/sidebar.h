#pragma once

#include "engine/lessons/attempt_formatter.h"

#include <span>

/// An entry of the sidebar beside a lesson's pictures. The window and playable pages only draw the
/// entries.
namespace lightcone::lessons {

struct SidebarEntry
{
    enum class Kind : std::uint8_t {
        Earlier, ///< muted: the previous text, or what is being tried
        Right, ///< the right answer, or that a task is solved
        Wrong, ///< a wrong answer, or why an attempt has failed
        Status, ///< what is still missing in an open task
        Text,
        Choice,
        Button,
        Link,
        Heading,
        Item,
        Note,
        Alarm,
        Paper, ///< the source whose section the text cites
        Detail, ///< a sentence directly below its heading
        Bar, ///< a progress bar for LessonMachine::holdProgress()
        Metrics, ///< stands for LessonSidebar::compared
    };
    Kind kind = Kind::Note;
    std::string text{};
    std::string input{}; ///< for handleSidebarInput()
    std::optional<bool> isOn{};
};

struct LessonSidebar
{
    std::vector<SidebarEntry> entries{};
    std::optional<ComparedChoices> compared{};
};

/// The input of the sidebar that only the host knows.
struct SidebarContext
{
    render::Vocabulary vocabulary; ///< that of the pictures, with their staging
    std::vector<std::string> learned{}; ///< translated
    std::string howToAct{}; ///< how to act with the host's mouse or touch screen, translated
    bool plays = false;
    const node::MistakeCard* mistake = nullptr; ///< the injected bug of the current branch
};

LessonSidebar sidebarOf(const LessonMachine&, const SidebarContext&);

/// The tries, the tasks, or the choices of one control.
struct OfferGroup
{
    enum class Kind : std::uint8_t { Tries, Tasks, Switch, Slider };
    Kind kind = Kind::Tries;
    std::string title{};
    bool isShown = false;
    std::vector<SidebarEntry> entries{};
    std::vector<std::string> tips{}; ///< a tooltip for each try
};

/// Returns a lesson's tries, tasks and controls. A lesson always has the same groups and entries,
/// so that each can keep its position.
std::vector<OfferGroup> offersOf(const LessonMachine&, const render::Vocabulary&);

/// Executes an entry's `input`. Returns the actions that the host must send to the session. Any
/// text is safe to pass.
std::vector<std::string> handleSidebarInput(LessonMachine&, std::string_view input);

/// Returns the keyboard key for an answer: its number, or a letter if any answer begins with a
/// digit.
char keyOfChoice(std::span<const std::string> choices, std::size_t index);

/// Returns the answer that a keyboard key chooses. If the keys are letters, a digit chooses the
/// answer that equals this digit.
std::optional<std::size_t> choiceOfKey(std::span<const std::string> choices, char key);

} // namespace lightcone::lessons
