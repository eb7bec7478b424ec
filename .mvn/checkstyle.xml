<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
    "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- How the code is laid out; the build fails where it is not. What the code says is held by the architecture tests. -->
<module name="Checker">
  <property name="charset" value="UTF-8"/>
  <property name="severity" value="error"/>
  <module name="FileTabCharacter"/>
  <module name="NewlineAtEndOfFile"/>
  <module name="JavadocPackage"/>
  <module name="LineLength">
    <property name="fileExtensions" value="java"/>
    <property name="max" value="120"/>
    <property name="ignorePattern" value="^(package|import) "/>
  </module>
  <module name="RegexpSingleline">
    <property name="fileExtensions" value="java"/>
    <property name="format" value="\s+$"/>
    <property name="message" value="Blanks at the end of the line."/>
  </module>
  <module name="RegexpMultiline">
    <property name="fileExtensions" value="java"/>
    <property name="format" value="\n\n\n"/>
    <property name="message" value="More than one empty line."/>
  </module>
  <module name="SuppressionSingleFilter">
    <property name="checks" value="JavadocPackage"/>
    <property name="files" value="[\\/]src[\\/]test[\\/]"/>
  </module>
  <module name="SuppressionSingleFilter">
    <property name="id" value="coreState"/>
    <property name="files" value="^(?!.*/src/main/java/org/quorate/\w+/core/)"/>
  </module>
  <module name="TreeWalker">
    <module name="MatchXpath">
      <property name="id" value="coreState"/>
      <property name="query" value="//OBJBLOCK/VARIABLE_DEF[not(MODIFIERS/LITERAL_STATIC or ../parent::INTERFACE_DEF)]
          [not(MODIFIERS/FINAL) or TYPE/ARRAY_DECLARATOR
              or TYPE/IDENT[matches(@text, '^(Array|Linked|Hash|Tree|Sorted|Navigable|Sequenced|Enum|Bit|Priority)*(List|Set|Map|Deque|Queue|Collection)$')]]
          [not((MODIFIERS | TYPE)//BLOCK_COMMENT_BEGIN)]"/>
      <message key="matchxpath.match"
               value="State of a core needs a Javadoc line: what the field holds, and what is always true of it."/>
    </module>
    <module name="AvoidStarImport"/>
    <module name="UnusedImports"/>
    <module name="RedundantImport"/>
    <module name="CustomImportOrder">
      <property name="customImportOrderRules" value="STATIC###THIRD_PARTY_PACKAGE"/>
      <property name="sortImportsInGroupAlphabetically" value="true"/>
      <property name="separateLineBetweenGroups" value="true"/>
    </module>
    <module name="NeedBraces"/>
    <module name="LeftCurly"/>
    <module name="RightCurly"/>
    <module name="OneStatementPerLine"/>
    <module name="OneTopLevelClass"/>
    <module name="ModifierOrder"/>
    <module name="RedundantModifier"/>
    <module name="EmptyCatchBlock"/>
    <module name="ArrayTypeStyle"/>
    <module name="UpperEll"/>
    <module name="MissingOverride"/>
    <module name="WhitespaceAfter"/>
    <module name="WhitespaceAround">
      <property name="allowEmptyConstructors" value="true"/>
      <property name="allowEmptyMethods" value="true"/>
      <property name="allowEmptyTypes" value="true"/>
      <property name="allowEmptyLambdas" value="true"/>
      <property name="allowEmptySwitchBlockStatements" value="true"/>
    </module>
    <module name="GenericWhitespace"/>
    <module name="MethodParamPad"/>
    <module name="ParenPad"/>
    <module name="NoWhitespaceBefore"/>
    <module name="MissingJavadocType">
      <property name="scope" value="public"/>
    </module>
  </module>
</module>
