#pragma once

#include <QString>
#include <QStringList>

namespace lightcone::pages::lesson {

/// What the library and the scenario say about the open lesson, in the window's language.
struct LessonCard
{
    QString title;
    QString protocol; ///< "Raft"; empty: it is not in the library
    int number = 0; ///< its place among the path's core lessons or its deeper ones, from 1
    int count = 0;
    QString nextTitle;
    QString nextPath; ///< empty: this is the last lesson
    QStringList takeaways; ///< what the user has learned
    bool isAdvanced = false;
    bool hasSimulatedTwin =
        false; ///< it is about a real system, and the simulator has the same story
};

} // namespace lightcone::pages::lesson
