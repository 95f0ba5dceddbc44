#pragma once

#include <QString>
#include <QStringList>

namespace lightcone::pages::lesson {

/// The open lesson's metadata from the library and the scenario, in the window's language.
struct LessonCard
{
    QString title;
    QString protocol; ///< "Raft"; empty if the lesson is not in the library
    int number = 0; ///< the position among the path's core or advanced lessons, from 1
    int count = 0;
    QString nextTitle;
    QString nextPath; ///< empty for the last lesson
    QStringList takeaways; ///< what the user has learned
    bool isAdvanced = false;
    bool isPuzzle = false; ///< true for a shipped puzzle
    bool hasSimulatedTwin =
        false; ///< true if the lesson uses a real system, and also has a simulated version
};

} // namespace lightcone::pages::lesson
