<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en_US" sourcelanguage="en">
<context>
    <name>lightcone::pages::compare::CompareWords</name>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n node</numerusform>
            <numerusform>%n nodes</numerusform>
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
    <name>lightcone::panels::inspector::Inspector</name>
    <message numerus="yes">
        <source>Show %n more fields</source>
        <translation>
            <numerusform>Show %n more field</numerusform>
            <numerusform>Show %n more fields</numerusform>
        </translation>
    </message>
</context>
</TS>
