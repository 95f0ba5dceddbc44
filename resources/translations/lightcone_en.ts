<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en_US" sourcelanguage="en">
<context>
    <name>lightcone::panels::events::EventsView</name>
    <message numerus="yes">
        <source>%Ln events</source>
        <translation>
            <numerusform>%Ln event</numerusform>
            <numerusform>%Ln events</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln events</source>
        <translation>
            <numerusform>%1 of %Ln event</numerusform>
            <numerusform>%1 of %Ln events</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lightcone::panels::inspector::Inspector</name>
    <message numerus="yes">
        <source>Show %n more fields</source>
        <translation>
            <numerusform>Show %n more field</numerusform>
            <numerusform>Show %n more fields</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lightcone::panels::logs::LogFindingsView</name>
    <message numerus="yes">
        <source>Read as %1: %Ln lines</source>
        <translation>
            <numerusform>Read as %1: %Ln line</numerusform>
            <numerusform>Read as %1: %Ln lines</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1: %Ln events are moved by up to %2 to keep causal order.</source>
        <translation>
            <numerusform>%1: %Ln event is moved by up to %2 to keep causal order.</numerusform>
            <numerusform>%1: %Ln events are moved by up to %2 to keep causal order.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lightcone::common::run::EventFormatter</name>
    <message numerus="yes">
        <source>Running: %1 of %n nodes connected</source>
        <translation>
            <numerusform>Running: %1 of %n node connected</numerusform>
            <numerusform>Running: %1 of %n nodes connected</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%2 s behind: %1 of %n nodes connected</source>
        <translation>
            <numerusform>%2 s behind: %1 of %n node connected</numerusform>
            <numerusform>%2 s behind: %1 of %n nodes connected</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Live: %1 of %n nodes connected</source>
        <translation>
            <numerusform>Live: %1 of %n node connected</numerusform>
            <numerusform>Live: %1 of %n nodes connected</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lightcone::panels::timeline::DiagramDescriber</name>
    <message numerus="yes">
        <source>%Ln events</source>
        <translation>
            <numerusform>%Ln event</numerusform>
            <numerusform>%Ln events</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln messages %1</source>
        <translation>
            <numerusform>%Ln message %1</numerusform>
            <numerusform>%Ln messages %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln events on %1</source>
        <translation>
            <numerusform>%Ln event on %1</numerusform>
            <numerusform>%Ln events on %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lightcone::panels::timeline::Timeline</name>
    <message numerus="yes">
        <source>%1 of %Ln events</source>
        <translation>
            <numerusform>%1 of %Ln event</numerusform>
            <numerusform>%1 of %Ln events</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lightcone::panels::topology::Topology</name>
    <message numerus="yes">
        <source>%Ln writes not yet durable</source>
        <translation>
            <numerusform>%Ln write not yet durable</numerusform>
            <numerusform>%Ln writes not yet durable</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln clients</source>
        <translation>
            <numerusform>%Ln client</numerusform>
            <numerusform>%Ln clients</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lightcone::window::BranchButton</name>
    <message numerus="yes">
        <source>%1, %Ln events</source>
        <translation>
            <numerusform>%1, %Ln event</numerusform>
            <numerusform>%1, %Ln events</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lightcone::window::RunHeading</name>
    <message numerus="yes">
        <source>%1 · %n nodes · %2</source>
        <translation>
            <numerusform>%1 · %n node · %2</numerusform>
            <numerusform>%1 · %n nodes · %2</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lightcone::dialogs::general::SystemConsent</name>
    <message numerus="yes">
        <source>Lightcone will start %n nodes on this computer, using %1</source>
        <translation>
            <numerusform>Lightcone will start %n node on this computer, using %1</numerusform>
            <numerusform>Lightcone will start %n nodes on this computer, using %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lightcone::pages::compare::CompareCharts</name>
    <message numerus="yes">
        <source>%Ln differences</source>
        <translation>
            <numerusform>%Ln difference</numerusform>
            <numerusform>%Ln differences</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lightcone::pages::compare::CompareColumn</name>
    <message numerus="yes">
        <source>%n hold</source>
        <translation>
            <numerusform>%n holds</numerusform>
            <numerusform>%n hold</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lightcone::pages::compare::CompareFormatter</name>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n node</numerusform>
            <numerusform>%n nodes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lightcone::window::FaultCommands</name>
    <message numerus="yes">
        <source>%Ln events</source>
        <translation>
            <numerusform>%Ln event</numerusform>
            <numerusform>%Ln events</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lightcone::pages::start::LessonPathCard</name>
    <message numerus="yes">
        <source>%n experiments</source>
        <translation>
            <numerusform>%n experiment</numerusform>
            <numerusform>%n experiments</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n challenges</source>
        <translation>
            <numerusform>%1 of %n challenge</numerusform>
            <numerusform>%1 of %n challenges</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n lessons</source>
        <translation>
            <numerusform>%1 of %n lesson</numerusform>
            <numerusform>%1 of %n lessons</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lightcone::pages::programs::SeedSearchDialog</name>
    <message numerus="yes">
        <source>No check failed with %n seeds. Another seed may still fail.</source>
        <translation>
            <numerusform>No check failed with %n seed. Another seed may still fail.</numerusform>
            <numerusform>No check failed with %n seeds. Another seed may still fail.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lightcone::panels::episodes::EpisodeList</name>
    <message numerus="yes">
        <source>✓ %n checks hold</source>
        <translation>
            <numerusform>✓ %n check holds</numerusform>
            <numerusform>✓ %n checks hold</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lightcone::window::EditNotices</name>
    <message numerus="yes">
        <source>%n later lines no longer apply, and are now comments in the scenario:</source>
        <translation>
            <numerusform>%n later line no longer applies, and is now a comment in the scenario:</numerusform>
            <numerusform>%n later lines no longer apply, and are now comments in the scenario:</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lightcone::panels::causes::ValueHistoryLabel</name>
    <message numerus="yes">
        <source>… %n more steps …</source>
        <translation>
            <numerusform>… %n more step …</numerusform>
            <numerusform>… %n more steps …</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lightcone::panels::stepping::ChoiceListView</name>
    <message numerus="yes">
        <source>Show %n more</source>
        <translation>
            <numerusform>Show %n more</numerusform>
            <numerusform>Show %n more</numerusform>
        </translation>
    </message>
</context>
</TS>
